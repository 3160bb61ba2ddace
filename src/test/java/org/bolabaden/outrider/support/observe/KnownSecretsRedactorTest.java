package org.bolabaden.outrider.support.observe;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Locale;
import org.junit.jupiter.api.Test;

/** A secret that was read appears in no message, in whatever form a server echoes it. */
class KnownSecretsRedactorTest {
    private static final String SECRET = "kR7w/Zq\"t9+Lm2x";

    private final KnownSecretsRedactor secrets = new KnownSecretsRedactor();

    private String shown(String text) {
        secrets.add(SECRET);
        return secrets.without(text);
    }

    @Test
    void itIsHiddenWholeAndTheWordsRoundItStay() {
        assertThat(shown("ERR AUTH " + SECRET + " called without")).isEqualTo("ERR AUTH … called without");
        assertThat(shown("all is well at 10.8.0.1:6379")).isEqualTo("all is well at 10.8.0.1:6379");
    }

    @Test
    void itIsHiddenInCapitalsAndInUrlsAndInJson() {
        assertThat(shown("got " + SECRET.toUpperCase(Locale.ROOT))).isEqualTo("got …");
        assertThat(shown("/hook?key=kR7w%2FZq%22t9%2BLm2x&n=1")).isEqualTo("/hook?key=…&n=1");
        assertThat(shown("{\"key\":\"kR7w/Zq\\\"t9+Lm2x\"}")).isEqualTo("{\"key\":\"…\"}");
    }

    @Test
    void itIsHiddenInBase64WhereverItBegins() {
        for (String user : new String[] {"", "a:", "me:", "you:"}) {
            String text = Base64.getEncoder().encodeToString((user + SECRET).getBytes(StandardCharsets.UTF_8));
            String left = shown("Basic " + text).replace("Basic ", "");
            assertThat(left.replace("…", "").length()).as(left).isLessThanOrEqualTo(user.length() + 8);
        }
    }

    @Test
    void eightOfItsCharactersInARowAreHidden() {
        assertThat(shown("args beginning with: 'kR7w/Zq\"t9'")).isEqualTo("args beginning with: '…'");
    }

    @Test
    void partsThatMayBeNamesStay() {
        secrets.add("redis-main-7Qx9pL3v");

        assertThat(secrets.without("redis-main is down")).isEqualTo("redis-main is down");
        assertThat(secrets.without("said redis-main-7Qx9pL3v")).isEqualTo("said …");
    }

    @Test
    void ofAUrlTheHostIsNoSecret() {
        secrets.add("https://hooks.example.org/services/T024/B1x9Zk3m");

        assertThat(secrets.without("hooks.example.org refused /services/T024/B1x9Zk3m"))
                .isEqualTo("hooks.example.org refused /services/…/…");
    }

    @Test
    void shortOnesAreHiddenWhereTheyStandAlone() {
        secrets.add("ab12");

        assertThat(secrets.without("said ab12, not cab123")).isEqualTo("said …, not cab123");
    }

    @Test
    void nothingIsLeftOfOneThatAMessageCutsOff() {
        KnownSecretsRedactor.ALL.add("vD4nP8sQ2hYc6Wt1");

        assertThat(PrintableText.line("the server said vD4nP8sQ2hYc6Wt1", 22)).isEqualTo("the server said …");
    }
}
