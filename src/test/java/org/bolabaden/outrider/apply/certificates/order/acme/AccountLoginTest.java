package org.bolabaden.outrider.apply.certificates.order.acme;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.bolabaden.outrider.acceptance.Authority;
import org.bolabaden.outrider.support.process.FreePorts;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class AccountLoginTest {
    @Test
    void aWrongExternalKeyIsExplainedButNotShownAndTheRightOneIsNeededOnlyOnce(@TempDir Path directory)
            throws Exception {
        try (PebbleServer pebble = new PebbleServer(directory, FreePorts.next(), FreePorts.next()).start()) {
            Path key = directory.resolve("eab.key");
            AcmeClient authority = pebble.boundBy(key);
            for (String wrong : List.of("x9".repeat(32), "c2hvcnQx", "not base64!")) {
                Files.writeString(key, wrong);
                OrderException failure = catchThrowableOfType(OrderException.class, () -> account(authority));

                assertThat(failure.remedy()).contains("certificates.external_account");
                assertThat(failure.reason()).doesNotContain(wrong);
                assertThat(AcmeErrorTranslator.isAccountClosed(failure)).isFalse();
            }

            Files.writeString(key, Authority.EXTERNAL_KEY + "\n");
            URL created = account(authority);
            Files.delete(key);

            assertThat(account(authority)).isEqualTo(created);
        }
    }

    private static URL account(AcmeClient authority) throws Exception {
        return AccountLogin.at(
                        authority, new AcmeSession(authority.directory(), authority.caFile(), Duration.ofMinutes(1)))
                .getAccount()
                .getLocation();
    }
}
