package org.bolabaden.outrider.docker;

import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.bolabaden.outrider.blackbox.Debian;

/**
 * Three Docker hosts n1, n2 and n3 that run the Compose project in {@code resources/docker/grown}. Outrider is added to it as
 * docs/discovery.md says for a Traefik in a bridge network.
 *
 * <p>The property {@code outrider.stack} names the directory of another project with the same names. If that has a script {@code prepare},
 * each host runs it first, for example to build images.
 */
final class GrownHosts implements AutoCloseable {
    static final String STRANGER = "203.0.113.9";
    static final String BANNED = "203.0.113.66";
    private static final Path PROJECT = Path.of(System.getProperty("outrider.stack", "src/test/resources/docker/grown"))
            .toAbsolutePath();

    private final DockerHosts hosts = new DockerHosts();
    private final Path certificates = hosts.directory().resolve("certs");
    private final List<DockerHost> nodes = new ArrayList<>();

    GrownHosts() throws IOException {}

    void start() {
        for (int number = 1; number <= 3; number++) {
            nodes.add(hosts.up(number));
        }
        List.of(STRANGER, BANNED).forEach(address -> hosts.network().address(DockerHosts.VISITOR, address));
        certify();
        for (DockerHost node : nodes) {
            install(node);
            compose(node, "up -d");
        }
        nodes.forEach(this::startOutrider);
        nodes.forEach(GrownHosts::startHaproxy);
    }

    /** Each node's certificate is for the domain's names and for its own, and not for those of the other nodes. */
    private void certify() {
        node(1).sh("""
                mkdir %1$s && cd %1$s
                issue() { openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes "$@"; }
                issue -subj /CN=root -keyout ca.key -out ca.pem
                for name in n1 n2 n3; do
                    mkdir $name
                    issue -subj /CN=$name -keyout $name/key.pem -out $name/cert.pem -CA ca.pem -CAkey ca.key \\
                        -addext basicConstraints=CA:FALSE \\
                        -addext "subjectAltName=DNS:*.$name.example.org,DNS:*.example.org,DNS:example.org"
                done
                """.formatted(certificates));
    }

    /** The line for the PROXY protocol is the one change in the user's files. */
    private void install(DockerHost node) {
        node.sh("""
                ip route add 203.0.113.0/24 via %s
                cp -r %s /etc/stack && cd /etc/stack
                rm -rf certs && cp -r %s certs
                if [ -e prepare ]; then sh prepare; fi
                sed -i '/--entryPoints.websecure.address=/{p;s/address=.*/proxyProtocol.trustedIPs=10.8.0.1,10.8.0.2,10.8.0.3/}' compose.yaml
                """.formatted(BridgedHosts.LAN_USER, PROJECT, certificates));
    }

    private void startOutrider(DockerHost node) {
        services(node, "");
        node.sh("""
                install -d -o 99 -g 99 /run/haproxy
                install -d -g 99 -m 750 /etc/haproxy
                chmod 750 /etc/stack/dynamic
                rm -f /etc/haproxy/haproxy.cfg
                cat >/etc/bolabaden/watcher.yaml <<'END'
                node: %s
                api: {listen: "%s:9180"}
                state_dir: /var/lib/bolabaden/outrider
                discovery: {ca_file: /etc/stack/certs/ca.pem, hop_bind: "172.17.0.1:9444", docker: "unix:///run/docker.sock"}
                haproxy: {socket: /run/haproxy/admin.sock, master_socket: /run/haproxy/master.sock}
                templates:
                  - {input: "builtin:traefik-http", output: /etc/stack/dynamic/outrider.yaml}
                  - {input: "builtin:haproxy-tcp", output: /etc/haproxy/haproxy.cfg}
                END
                setsid %s run >>/run/outrider.log 2>&1 </dev/null &
                """.formatted(name(node), node.address(), TraefikHosts.outrider()));
    }

    private static void startHaproxy(DockerHost node) {
        await("HAProxy's file on " + node)
                .atMost(TraefikHosts.PATIENCE)
                .until(() ->
                        node.run("grep -q Outrider /etc/haproxy/haproxy.cfg").exit() == 0);
        node.sh("""
                docker run -d --restart always --network host -v /etc/haproxy:/etc/haproxy:ro -v /run/haproxy:/run/haproxy \\
                    haproxy:3.2.26 haproxy -W -S /run/haproxy/master.sock -f /etc/haproxy/haproxy.cfg
                """);
    }

    /** Writes the node's services.yaml: the nodes, and then that text. */
    void services(DockerHost node, String yaml) {
        node.sh("""
                cat >/etc/bolabaden/next <<'END'
                version: 1
                nodes: {n1: {address: 10.8.0.1}, n2: {address: 10.8.0.2}, n3: {address: 10.8.0.3}}
                %s
                END
                mv /etc/bolabaden/next /etc/bolabaden/services.yaml
                """.formatted(yaml));
    }

    List<DockerHost> all() {
        return nodes;
    }

    DockerHost node(int number) {
        return nodes.get(number - 1);
    }

    String name(DockerHost node) {
        return "n" + (nodes.indexOf(node) + 1);
    }

    /** Runs {@code docker compose} with the node's own profile. */
    void compose(DockerHost node, String arguments) {
        node.sh("cd /etc/stack && NODE=%1$s docker compose --profile %1$s %2$s".formatted(name(node), arguments));
    }

    /** What a command of Outrider's prints there, however it ends. */
    String outrider(DockerHost node, String arguments) {
        return node.run(TraefikHosts.outrider() + " " + arguments).said();
    }

    /** What the node answers the visitor with that address for {@code https://PLACE}. */
    GrownAnswer get(String visitor, DockerHost node, String place, String... options) {
        List<String> curl = new ArrayList<>(List.of("curl", "-sS", "-m", "10", "-w", GrownAnswer.FORMAT));
        curl.addAll(List.of("--cacert", certificates.resolve("ca.pem").toString(), "--interface", visitor));
        curl.addAll(List.of("--connect-to", "::" + node.address() + ":", "https://" + place));
        curl.addAll(List.of(options));
        return new GrownAnswer(
                Debian.run(60, hosts.network().on(DockerHosts.VISITOR, curl).toArray(String[]::new))
                        .said());
    }

    @Override
    public void close() {
        hosts.close();
    }
}
