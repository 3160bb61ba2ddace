package org.bolabaden.outrider.endtoend.docker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import org.bolabaden.outrider.acceptance.PublicDns;
import org.bolabaden.outrider.blackbox.Debian;
import org.bolabaden.outrider.deployment.ManualSection;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;

/** Two hosts with public addresses alone, which docs/hosts.md#a-private-network joins by WireGuard. */
@Order(0)
class OverWireGuard {
    private static final String ADD = "sudo outrider node add root@203.0.113.2 --public 2>&1";

    @Test
    void aTunnelThatLosesLargePacketsIsRefusedAndTheManualsRemedyCarriesLargePackets() throws IOException {
        Debian.succeed(300, ".ci/packages", "wireguard-go", "wireguard-tools:wg-quick");
        try (DockerHosts hosts = new DockerHosts()) {
            Checkout checkout = Checkout.on(hosts);
            Reader reader = new Reader(checkout.directory(), hosts);
            List<DockerHost> both = List.of(hosts.up(1), hosts.up(2));
            makePublic(hosts, both);
            join(reader, both);
            DockerHost first = both.getFirst();
            reader.type(first, ManualSection.MAKE_THE_FLEET.steps().getFirst());
            both.forEach(host -> host.sh("iptables -A INPUT -p udp -m length --length 1400: -j DROP"));

            assertThat(reader.tries(first, ADD).said()).contains("large packets are lost", "nothing was changed");

            both.forEach(
                    host -> host.sh(
                            "wg-quick down wg0; sed -i '/^Address/a MTU = 1280' /etc/wireguard/wg0.conf; wg-quick up wg0 >/run/wg.log 2>&1"));
            assertThat(reader.type(first, ADD)).contains("the node node2.example.org at 10.8.0.2");
            Files.writeString(checkout.directory().resolve("wiki.yaml"), ManualSection.START_A_CONTAINER.file());
            reader.type(first, "docker compose -f wiki.yaml up -d");
            await().atMost(Duration.ofMinutes(2))
                    .untilAsserted(() -> assertThat(both.getLast().run("""
                    head -c 50000 /dev/urandom |
                        curl -sS -m 10 --data-binary @- --resolve wiki.example.org:443:203.0.113.2 https://wiki.example.org/
                    outrider discovered
                    """).said())
                            .contains("served by")
                            .containsPattern("node1.example.org, https +PROXY"));
            System.out.print(first.sh("pgrep -a wireguard || true; ip -d link show wg0; wg show wg0 transfer"));
        }
    }

    /** The hosts' own network takes public addresses, so that their private ones exist in the tunnel alone. */
    private static void makePublic(DockerHosts hosts, List<DockerHost> both) {
        both.forEach(host -> host.sh("""
                ip addr flush wg0; ip link set wg0 down; ip link set wg0 name eth0; ip link set eth0 up
                ip addr add %s/24 dev eth0; ip route add 10.99.0.0/24 dev eth0; ip route add default via %s
                """.formatted(publicAddress(host), PublicDns.ADDRESS)));
        Debian.succeed(
                10,
                hosts.network()
                        .on(Internet.HOST, List.of("ip", "route", "add", "203.0.113.0/24", "dev", "eth0"))
                        .toArray(String[]::new));
        hosts.internet()
                .publishAddresses(
                        both.stream().map(OverWireGuard::publicAddress).toList());
    }

    private static String publicAddress(DockerHost host) {
        return host.address().replace("10.8.0", "203.0.113");
    }

    private static void join(Reader reader, List<DockerHost> both) throws IOException {
        List<String> steps = ManualSection.WIREGUARD.steps();
        List<String> keys = both.stream()
                .map(host -> reader.type(host, steps.getFirst()).strip())
                .toList();
        String first = ManualSection.WIREGUARD.file().replace("198.51.100.12", "203.0.113.2");
        String second =
                first.replace("0.1/24", "0.2/24").replace("113.2:", "113.1:").replace("0.2/32", "0.1/32");
        for (int index = 0; index < 2; index++) {
            String file = (index == 0 ? first : second).replace("KEY-OF-THE-OTHER-HOST", keys.get(1 - index));
            both.get(index).sh("cat >/etc/wireguard/wg0.conf <<'END'\n" + file + "END");
            reader.type(both.get(index), steps.getLast() + " >/run/wg.log 2>&1");
        }
    }
}
