package org.bolabaden.outrider.cli.edit.merge;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class InstalledFileUpdateTest {
    private static final String PROXY = "proxyProtocol:\n  trustedIPs:\n    @TRUSTED_NODES@\n";
    private static final String FORWARDED = "forwardedHeaders:\n  trustedIPs:\n    @TRUSTED_NODES@\n";
    private static final String OWN = "    - 192.0.2.1\n";

    private static String written(String template, String... nodes) {
        return NodeLines.unfolded(template, List.of(nodes));
    }

    @Test
    void anAddressOfTheOwnersStaysInItsListWhileNodesAndListsCome() {
        String present = written(FORWARDED + OWN, "10.8.0.1").replace("\n", "\r\n");

        assertThat(new InstalledFileUpdate(present, FORWARDED, PROXY + FORWARDED, List.of("10.8.0.2", "fd00::3"))
                        .text())
                .hasValue(written(PROXY + FORWARDED + OWN, "10.8.0.2", "fd00::3"));
    }

    @Test
    void aConflictShowsBothVersions() {
        InstalledFileUpdate update = new InstalledFileUpdate("a: 2\nb: 1\n", "a: 1\nb: 1\n", "a: 3\nb: 1\n", List.of());

        assertThat(update.text()).isEmpty();
        assertThat(update.conflicts()).isEqualTo("<<<<<<< yours\na: 2\n=======\na: 3\n>>>>>>> new\n");
    }
}
