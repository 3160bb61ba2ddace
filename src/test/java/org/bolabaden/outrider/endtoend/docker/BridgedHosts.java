package org.bolabaden.outrider.endtoend.docker;

import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.bolabaden.outrider.blackbox.Debian;

/**
 * Three Docker hosts that run the Compose project in {@code resources/docker/bridged}, each with an Outrider beside it.
 */
final class BridgedHosts implements AutoCloseable {
    static final String STRANGER = "203.0.113.9";
    static final String BANNED = "203.0.113.66";
    static final String LAN_USER = "10.99.0.99";

    private static final Path PROJECT =
            Path.of("src/test/resources/docker/bridged").toAbsolutePath();

    private final DockerHosts hosts = new DockerHosts();
    private final Path certificate = hosts.directory().resolve("certificate");
    private final List<DockerHost> nodes = new ArrayList<>();

    BridgedHosts() throws IOException {}

    void start() {
        for (int number = 1; number <= 3; number++) {
            nodes.add(hosts.up(number));
        }
        List.of(STRANGER, BANNED).forEach(address -> hosts.network().address(DockerHosts.CLIENT, address));
        node(1).sh("""
                mkdir %1$s && cd %1$s
                openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=site \\
                    -addext 'subjectAltName=DNS:*.example.org' -keyout site.key -out site.pem
                """.formatted(certificate));
        nodes.forEach(this::install);
        for (DockerHost node : nodes) {
            await("HAProxy's file on " + node)
                    .atMost(TraefikHosts.TIMEOUT)
                    .until(() -> node.run("grep -q Outrider /etc/haproxy/haproxy.cfg")
                                    .exit()
                            == 0);
            compose(node, "up -d");
        }
    }

    private void install(DockerHost node) {
        node.sh("""
                ip route add 203.0.113.0/24 via %1$s
                cp -r %2$s /etc/site
                cp -r %3$s /etc/site/certificate
                install -d -o 99 -g 99 /run/haproxy
                mkdir -p /etc/haproxy
                rm -f /etc/haproxy/haproxy.cfg
                (umask 077; echo the-token-of-these-three-hosts >/etc/bolabaden/peers_token)
                cat >/etc/bolabaden/watcher.yaml <<'END'
                api: {listen: "%4$s:9180"}
                public: true
                peers: {token_file: peers_token}
                state_dir: /var/lib/bolabaden/outrider
                discovery: {ca_file: /etc/site/certificate/site.pem, hop_bind: "172.17.0.1:9444"}
                haproxy: {socket: /run/haproxy/admin.sock, master_socket: /run/haproxy/master.sock}
                templates:
                  - {input: "builtin:traefik-http", output: /etc/site/dynamic/outrider.yaml}
                  - {input: "builtin:haproxy-tcp", output: /etc/haproxy/haproxy.cfg}
                END
                cat >/etc/bolabaden/services.yaml <<'END'
                version: 1
                nodes:
                  node1.example.org: {address: 10.8.0.1}
                  node2.example.org: {address: 10.8.0.2}
                  node3.example.org: {address: 10.8.0.3}
                END
                setsid %5$s run >>/run/outrider.log 2>&1 </dev/null &
                """.formatted(LAN_USER, PROJECT, certificate, node.address(), TraefikHosts.outrider()));
    }

    List<DockerHost> all() {
        return nodes;
    }

    DockerHost node(int number) {
        return nodes.get(number - 1);
    }

    /** Runs {@code docker compose} with the node's own profile. */
    void compose(DockerHost node, String arguments) {
        node.sh("cd /etc/site && NODE=%1$s docker compose --profile %1$s %2$s"
                .formatted("node" + (nodes.indexOf(node) + 1), arguments));
    }

    /** The body and then the status that the node answers a client with that address, for {@code name.example.org}. */
    String get(String client, DockerHost node, String name, String... headers) {
        List<String> curl = new ArrayList<>(List.of("curl", "-sS", "-m", "10", "-w", " %{http_code}"));
        curl.addAll(List.of("--cacert", certificate.resolve("site.pem").toString(), "--interface", client));
        curl.addAll(List.of("--connect-to", "::" + node.address() + ":", "https://" + name + ".example.org/"));
        for (String header : headers) {
            curl.addAll(List.of("-H", header));
        }
        return Debian.run(60, hosts.network().on(DockerHosts.CLIENT, curl).toArray(String[]::new))
                .said()
                .replace("\n", "");
    }

    @Override
    public void close() {
        hosts.close();
    }
}
