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
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * bootstrap.sh names the ports that a firewall closes for clients, and a stranger's real connections confirm each
 * response.
 */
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
        // Docker's own address, a container in a network of Compose, and a tcp service.
        host.sh("""
                touch /run/container && unshare --net=/run/container true
                ip link add docker0 type bridge && ip addr add 172.17.0.1/16 dev docker0 && ip link set docker0 up
                ip link add br-0123456789ab type veth peer name eth0 netns /run/container
                ip addr add 172.18.0.1/16 dev br-0123456789ab && ip link set br-0123456789ab up
                nsenter --net=/run/container sh -c 'ip addr add 172.18.0.2/16 dev eth0 && ip link set eth0 up && ip route add default via 172.18.0.1'
                mkdir -p /run/node/haproxy/conf.d
                printf 'frontend fe:db\\n  bind 10.99.0.11:5432\\n  bind 172.17.0.1:5432\\n' >/run/node/haproxy/conf.d/outrider.cfg
                socat -u TCP-LISTEN:5432,fork,bind=172.17.0.1 OPEN:/dev/null &>/dev/null &
                until ss -Hltn 'sport = :5432' | grep -q .; do sleep 0.1; done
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
                        .contains("no firewall of this host blocks clients")
                        .doesNotContain("closes TCP");
            } else {
                assertThat(said)
                        .containsOnlyOnce("the firewall closes TCP " + firewall.closes() + " over IPv4")
                        .contains(firewall.script().replaceFirst("(?s) .*", "").replace("-nft", ""))
                        .doesNotContain("blocks clients");
            }
        } finally {
            removeFirewalls();
        }
    }

    static List<Firewall> firewallsBeforeContainers() {
        return List.of(
                new Firewall("", "true"),
                new Firewall("5432", "ufw allow 80,443/tcp; ufw --force enable"),
                nft("5432", "drop", USUAL + "ip saddr 10.8.0.0/24 accept"),
                nft("", "drop", USUAL + "iifname \"br-*\" accept"),
                iptables("5432", "iptables-nft", "-A INPUT -i docker0 -j ACCEPT", "-A INPUT -j REJECT"));
    }

    @ParameterizedTest
    @MethodSource("firewallsBeforeContainers")
    void aPortThatIsClosedForContainersIsNotedWithACommandThatOpensIt(Firewall firewall) {
        try {
            host.sh(firewall.script());

            String noted = notedPorts();

            assertThat(containerConnects())
                    .as("the kernel")
                    .isEqualTo(firewall.closes().isEmpty());
            assertThat(noted.replaceFirst("\t.*\n", "")).isEqualTo(firewall.closes());
            if (!noted.isEmpty()) {
                host.sh(noted.replaceFirst(".*\tsudo ", "").replace(", and save the rules", ""));
                assertThat(containerConnects()).as(noted).isTrue();
                assertThat(notedPorts()).isEmpty();
            }
        } finally {
            removeFirewalls();
        }
    }

    @Test
    void aRuleForDockersFirstRangeIsNotedToMissALaterNetworkButARuleForOneNetworkIsAChoice() {
        try {
            host.sh("""
                    ip link add br-ba9876543210 type bridge && ip link set br-ba9876543210 up
                    ip addr add 192.168.16.1/20 dev br-ba9876543210
                    ufw allow proto tcp from 172.18.0.0/16 to 172.17.0.1 port 5432 && ufw --force enable
                    """);
            assertThat(notedPorts()).isEmpty();

            host.sh("ufw allow proto tcp from 172.16.0.0/12 to 172.17.0.1 port 5432");
            String noted = notedPorts();
            assertThat(noted)
                    .contains("for Docker's network 192.168.16.0/20")
                    .endsWith("\tsudo ufw allow proto tcp from 192.168.16.0/20 to 172.17.0.1 port 5432\n");

            host.sh(noted.replaceFirst(".*\tsudo ", ""));
            assertThat(notedPorts()).isEmpty();
        } finally {
            host.sh("ip link delete br-ba9876543210");
            removeFirewalls();
        }
    }

    @Test
    void aClosedPublicPortIsNotedUnlessTheOwnerHasChosenItsClients() {
        try {
            host.sh("""
                    echo '# Port 443 is public.' >>/run/node/haproxy/conf.d/outrider.cfg
                    iptables -A INPUT -d 10.99.0.11 -p tcp -j REJECT
                    """);
            String noted = notedPorts();
            assertThat(noted).startsWith("443\t").endsWith("\tpublic\n");

            host.sh(noted.replaceFirst(".*\tsudo (.*), and save.*", "$1"));
            assertThat(refusedPorts()).containsExactly("80");
            assertThat(notedPorts()).isEmpty();

            host.sh("iptables -R INPUT 1 -s 192.0.2.7 -p tcp --dport 443 -j ACCEPT");
            assertThat(notedPorts()).isEmpty();
        } finally {
            host.sh("sed -i '/is public/d' /run/node/haproxy/conf.d/outrider.cfg");
            removeFirewalls();
        }
    }

    /** Also removes the rules that ufw has saved, which it would load again for the next test. */
    private static void removeFirewalls() {
        host.sh("""
            nft flush ruleset; iptables-legacy -F
            sed -i s/^ENABLED=.*/ENABLED=no/ /etc/ufw/ufw.conf
            sed -i '/^### tuple ###/,/^$/d' /etc/ufw/user.rules
            """);
    }

    private static String notedPorts() {
        return host.tries(
                        "/run/checkout/helm-free-deploy/check-firewall.sh 172.17.0.1 /run/node; cat /run/node/closed-ports 2>/dev/null || true")
                .said();
    }

    private static boolean containerConnects() {
        return host.tries("nsenter --net=/run/container socat -u /dev/null TCP:172.17.0.1:5432,connect-timeout=2")
                        .exit()
                == 0;
    }

    @Test
    void theInstallerFindsDockersAddress() {
        assertThat(host.tries("""
                . /run/checkout/helm-free-deploy/lib/settings.sh
                default_of DOCKER_ADDRESS
                mkdir -p /etc/docker
                for setting in '"host-gateway-ip": "10.200.0.1"' '"host-gateway-ips": ["fd00::1", "10.201.0.1"]' '"host-gateway-ip": "203.0.113.1"'; do
                    echo "{$setting}" >/etc/docker/daemon.json
                    default_of DOCKER_ADDRESS
                done
                rm /etc/docker/daemon.json
                """).said().lines()).containsExactly("172.17.0.1", "10.200.0.1", "10.201.0.1", "none");
    }

    private static List<String> refusedPorts() {
        return Stream.of("80", "443")
                .filter(port -> stranger.tries("socat -u /dev/null TCP:10.99.0.11:" + port + ",connect-timeout=0.3")
                                .exit()
                        != 0)
                .toList();
    }
}
