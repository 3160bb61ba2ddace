package org.bolabaden.outrider.cli.edit;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TrustedNodesTest {
    private static TrustedNodes file(String first, String second, String... nodes) {
        String lines = Stream.of(nodes)
                .filter(node -> !node.isEmpty())
                .map(node -> "      - \"" + node + "\"  " + TrustedNodes.MARK + "\n")
                .collect(Collectors.joining());
        String list = "    %s:\n      trustedIPs:\n" + lines + "      - %s\n";
        return TrustedNodes.in(
                "entryPoints:\n  web:\n" + (list + list).formatted("proxyProtocol", first, "forwardedHeaders", second));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            # the owner's two lists   | added    | removed  | restart
            192.0.2.1   | 192.0.2.1   | 10.8.0.3 | ''       | true
            10.8.0.0/24 | 192.0.2.1   | 10.8.0.3 | ''       | true
            10.8.0.0/30 | 10.8.0.0/30 | 10.8.0.4 | ''       | true
            10.8.0.0/24 | "10.8.0.3"  | 10.8.0.3 | ''       | false
            fd00::3     | fd00::/64   | fd00::3  | ''       | false
            192.0.2.1   | 192.0.2.1   | ''       | 10.8.0.2 | true
            10.0.0.0/8  | 10.8.0.0/24 | ''       | 10.8.0.2 | false
            """)
    void onlyANodeThatTheOwnerDoesNotTrustAnywayNeedsARestart(
            String first, String second, String added, String removed, boolean restart) {
        TrustedNodes before = file(first, second, "10.8.0.1", "10.8.0.2");
        TrustedNodes after = file(first, second, "10.8.0.1", "10.8.0.2".replace(removed, ""), added);

        assertThat(before.changesBy(added, removed)).isEqualTo(restart);
        assertThat(before.meansTheSameAs(after)).isEqualTo(!restart);
    }

    @Test
    void anyOtherChangeNeedsARestart() {
        assertThat(file("10.0.0.0/8", "10.0.0.0/8", "10.8.0.1")
                        .meansTheSameAs(file("10.0.0.0/8", "10.0.0.0/9", "10.8.0.1")))
                .isFalse();
    }
}
