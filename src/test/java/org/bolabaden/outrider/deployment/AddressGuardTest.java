package org.bolabaden.outrider.deployment;

import static org.assertj.core.api.Assertions.assertThat;

import org.bolabaden.outrider.blackbox.Debian;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * The source address that a node sees with the installer's firewall rules, after the owner has saved and loaded them.
 * The networks are those of {@code guarded-hosts.sh}.
 */
@Tag("slow")
class AddressGuardTest {
    @ParameterizedTest
    @CsvSource({"4, 10.99.1.1, 172.17.0.254, 10.99.3.1", "6, fd99:1::1, fd6f:7574:7269::fe, fd99:3::1"})
    void aContainerLosesItsNodesAddressOnlyAtTraefiksPorts(
            String version, String node, String untrusted, String gateway) {
        Debian.needRoot();
        Debian.need("nft", "nftables");

        String seen = Debian.succeed(120, "bash", "src/test/resources/deployment/guarded-hosts.sh", version);

        assertThat(seen).isEqualTo("""
                container, while only its own node has the rules: %1$s
                container: %2$s
                container, at a further entry point: %2$s
                container, at a floating address: %2$s
                container, at a database: %1$s
                node: %1$s
                container, to a bridged Traefik: %3$s
                node, to a bridged Traefik: %1$s
                bridged Traefik: %1$s
                lint: its Traefik is in a bridge network
                ExecStart: no rules
                ExecStartPost: rules
                ExecReload: rules
                ExecStopPost: rules
                """, node, untrusted, gateway);
    }
}
