package org.bolabaden.outrider.features.dns.update;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import java.util.Optional;
import org.bolabaden.outrider.support.http.VertxHttpClient;
import org.junit.jupiter.api.Test;

class CloudflareResponseParserTest {
    private static final CloudflareCredentials SECRETS =
            new CloudflareCredentials("t0ken-of-the-zone", Optional.empty());

    private static String refusal(String body) {
        ZoneException refused = catchThrowableOfType(
                ZoneException.class,
                () -> CloudflareResponseParser.parse(
                        new VertxHttpClient.Response(403, Optional.empty(), body), SECRETS));
        return String.valueOf(refused.getMessage());
    }

    @Test
    void aTokenThatIsRepeatedIsNotToldNorItsBeginningWhereTheMessageIsCut() {
        for (int before = 240; before < 300; before++) {
            assertThat(refusal("x".repeat(before) + SECRETS.token()))
                    .doesNotContain("t0ke")
                    .contains("…");
        }
    }

    @Test
    void aPageInsteadOfAnAnswerIsToldInOneLine() {
        assertThat(refusal("<html>\r\n<title>\u001b[31m502\u202e</title>\n"))
                .startsWith("Cloudflare: HTTP 403: <html> <title> [31m502 </title>");
    }
}
