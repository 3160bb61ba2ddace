package org.bolabaden.outrider.features.fleet;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Instant;
import java.util.List;
import org.bolabaden.outrider.support.events.Cause;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The machine of the tests has no such rules. {@code OwnersFirewallIT} has a host with them. */
class AddressGuardCheckTest {
    @TempDir
    Path configuration;

    private List<Cause> causes() {
        return new AddressGuardCheck(configuration).causes(Instant.EPOCH);
    }

    @Test
    void missingRulesAreAWarningOnlyWhereTheInstallerExpectsThem() throws IOException {
        assertThat(causes()).isEmpty();
        Path rules = Files.writeString(configuration.resolve("address-guard.nft"), "add table inet outrider_guard\n");
        assertThat(causes()).isEmpty();

        Files.copy(Path.of("helm-free-deploy/lib/guard.sh"), rules, StandardCopyOption.REPLACE_EXISTING);

        assertThat(causes())
                .singleElement()
                .matches(cause -> cause.condition().isBad() && cause.down().isEmpty());
    }
}
