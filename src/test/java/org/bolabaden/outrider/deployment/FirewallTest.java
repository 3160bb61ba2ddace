package org.bolabaden.outrider.deployment;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.bolabaden.outrider.blackbox.Debian;
import org.bolabaden.outrider.deployment.InstallerHosts.Host;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** bootstrap.sh names the ports that a firewall closes for visitors, and a stranger's real connections confirm each answer. */
@Tag("slow")
class FirewallTest {
    private static final String BOTH = "80 and 443";
    private static final String USUAL = "ct state established,related accept; iif lo accept; tcp dport 22 accept; ";

    private static InstallerHosts hosts;
    private static Host host;
    private static Host stranger;

    record Firewall(String closes, String script) {}

    @BeforeAll
    static void aHostThatListensAndAStranger(@TempDir Path directory) {
        Debian.need("nft", "nftables");
        Debian.need("iptables", "iptables");
        Debian.need("ufw", "ufw");
        hosts = new InstallerHosts(directory);
        host = hosts.up(1);
        stranger = hosts.up(2);
        host.sh("""
                for port in 80 443; do socat -u TCP6-LISTEN:$port,fork,ipv6only=0 OPEN:/dev/null &>/dev/null & done
                until [ $(ss -Hltn 'sport = :80 or sport = :443' | wc -l) = 2 ]; do sleep 0.1; done
                sed -i 's/^IPV6=.*/IPV6=no/; s/^IPT_SYSCTL=.*/IPT_SYSCTL=/; s/^IPT_MODULES=.*/IPT_MODULES=/' /etc/default/ufw
                sed -i 's/^LOGLEVEL=.*/LOGLEVEL=off/' /etc/ufw/ufw.conf
                """);
    }

    @AfterAll
    static void down() {
        if (hosts != null) {
            hosts.close();
        }
    }

    private static Firewall nft(String closes, String policy, String rules, String... others) {
        return new Firewall(
                closes,
                "nft -f - <<'END'\ntable inet host {\n%s\nchain input { type filter hook input priority 0; policy %s; %s\n}\n}\nEND"
                        .formatted(String.join("\n", others), policy, rules));
    }

    private static Firewall iptables(String closes, String program, String... commands) {
        return new Firewall(closes, program + " " + String.join("\n" + program + " ", commands));
    }

    /** Zones as firewalld writes them. */
    private static Firewall zones(String closes, String allowed) {
        return nft(
                closes,
                "accept",
                USUAL + "ct status dnat accept; ct state invalid drop; jump zones; reject with icmpx admin-prohibited",
                "chain allow { tcp dport " + allowed + " ct state { new, untracked } accept\n}",
                "chain public { jump allow; meta l4proto { icmp, ipv6-icmp } accept; reject\n}",
                "chain trusted { accept\n}",
                "chain zones { iifname \"wg0\" goto trusted; ip saddr 10.8.0.0/24 goto trusted; goto public\n}");
    }

    static List<Firewall> firewalls() {
        return List.of(
                new Firewall("", "true"),
                nft(
                        BOTH,
                        "drop",
                        USUAL + "udp dport 443 accept; tcp dport 8080 accept comment \"tcp dport 80 accept\""),
                nft(BOTH, "accept", USUAL + "counter reject; tcp dport { 80, 443 } accept"),
                nft("", "drop", USUAL + "ip daddr 10.99.0.0/24 tcp dport 1-1024 counter accept"),
                nft(
                        "80",
                        "drop",
                        "ip saddr 192.0.2.0/24 tcp dport 80 accept; meta l4proto { tcp, udp } th dport 443 accept"),
                nft("443", "accept", "tcp dport != { 22, 80 } drop"),
                nft(
                        "443",
                        "drop",
                        "tcp dport @web accept",
                        "set web { type inet_service; flags interval; elements = { 22, 79-81 }; }"),
                nft(
                        "",
                        "accept",
                        "ip saddr @bad drop; tcp flags & (fin|syn) != syn ct state new drop",
                        "set bad { type ipv4_addr; }"),
                nft(
                        "80",
                        "drop",
                        "ct state vmap { established : accept, invalid : drop }; iifname vmap { lo : accept, eth0 : jump wan }",
                        "chain wan { ip protocol . th dport vmap { tcp . 443 : accept, udp . 80 : accept }\n}"),
                zones(BOTH, "22"),
                zones("", "{ 80, 443 }"),
                iptables(
                        BOTH,
                        "iptables-nft",
                        "-A INPUT -i lo -j ACCEPT",
                        "-A INPUT -j REJECT --reject-with icmp-host-prohibited"),
                iptables(
                        "",
                        "iptables-nft",
                        "-P INPUT DROP",
                        "-A INPUT -p tcp --syn -m multiport --dports 22,80,440:450 -j ACCEPT"),
                iptables("443", "iptables-nft", "-t raw -A PREROUTING -p tcp ! --dport 80 -j DROP"),
                iptables(
                        "443",
                        "iptables-legacy",
                        "-N web",
                        "-A web -p tcp -m state --state NEW --dport 80 -j ACCEPT",
                        "-A INPUT -j web",
                        "-A INPUT -j DROP"),
                new Firewall(BOTH, "ufw allow 22/tcp; ufw --force enable"),
                new Firewall("", "ufw allow 80,443/tcp; ufw --force enable"));
    }

    @ParameterizedTest
    @MethodSource("firewalls")
    void theClosedPortsAreNamed(Firewall firewall) {
        try {
            host.sh(firewall.script());

            String said = host.tries(InstallerHosts.BOOTSTRAP + " --check").said();

            assertThat(String.join(" and ", refusedPorts())).as("the kernel").isEqualTo(firewall.closes());
            if (firewall.closes().isEmpty()) {
                assertThat(said)
                        .contains("no firewall of this host keeps visitors out")
                        .doesNotContain("closes TCP");
            } else {
                assertThat(said)
                        .containsOnlyOnce("the firewall closes TCP " + firewall.closes() + " over IPv4")
                        .contains(firewall.script().replaceFirst("(?s) .*", "").replace("-nft", ""))
                        .doesNotContain("keeps visitors out");
            }
        } finally {
            host.sh("nft flush ruleset; iptables-legacy -F; sed -i s/^ENABLED=.*/ENABLED=no/ /etc/ufw/ufw.conf");
        }
    }

    private static List<String> refusedPorts() {
        return Stream.of("80", "443")
                .filter(port -> stranger.tries("socat -u /dev/null TCP:10.99.0.11:" + port + ",connect-timeout=0.3")
                                .exit()
                        != 0)
                .toList();
    }
}
