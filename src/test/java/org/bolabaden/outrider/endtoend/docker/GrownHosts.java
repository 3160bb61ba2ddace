package org.bolabaden.outrider.endtoend.docker;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.bolabaden.outrider.blackbox.Debian;
import org.bolabaden.outrider.deployment.ManualSection;

/**
 * Three Docker hosts n1, n2 and n3 that run the Compose project in {@code resources/docker/grown}. Outrider is added by
 * the commands of docs/own-proxies.md#keep-your-own-traefik, and by the lines that they print.
 *
 * <p>The property {@code outrider.stack} names the directory of another project with the same names. If that has a
 * script {@code prepare}, each host runs it first, for example to build images.
 */
final class GrownHosts implements AutoCloseable {
    static final String STRANGER = "203.0.113.9";
    static final String BANNED = "203.0.113.66";
    private static final Path PROJECT = Path.of(System.getProperty("outrider.stack", "src/test/resources/docker/grown"))
            .toAbsolutePath();

    // Traefik's start, and the owners of the user's files.
    private static final String USERS_THINGS = "docker inspect -f '{{.State.StartedAt}}' proxy;"
            + " find /srv/stack ! -name '*outrider*' -printf '%p %U:%G\\n' | sort";
    private static final String OUTRIDERS_CONTAINERS = "docker ps -aq --no-trunc --filter name=outrider | sort";

    private final DockerHosts hosts = new DockerHosts();
    private final Path certificates = hosts.directory().resolve("certs");
    private final List<DockerHost> nodes = new ArrayList<>();
    private Reader reader;

    GrownHosts() throws IOException {}

    void start() throws IOException {
        reader = new Reader(Checkout.on(hosts).directory(), "");
        for (int number = 1; number <= 3; number++) {
            nodes.add(hosts.up(number, "n" + number));
        }
        List.of(STRANGER, BANNED).forEach(address -> hosts.network().address(DockerHosts.CLIENT, address));
        certify();
        nodes.forEach(this::runTheProject);
        List<String> before = onAll(USERS_THINGS);
        reader.follow(node(1), ManualSection.OWN_TRAEFIK_FIRST);
        String said = reader.follow(node(1), ManualSection.OWN_TRAEFIK_OTHERS).getLast();
        assertThat(onAll(USERS_THINGS)).isEqualTo(before);
        List<String> containers = onAll(OUTRIDERS_CONTAINERS);
        for (DockerHost node : nodes) {
            addPrintedLines(node, said.substring(said.lastIndexOf("On " + name(node) + ":\n")));
            reader.follow(node, ManualSection.OWN_TRAEFIK_LINES);
        }
        assertThat(onAll(OUTRIDERS_CONTAINERS))
                .isEqualTo(containers)
                .allMatch(ids -> ids.lines().count() == 3);
    }

    private List<String> onAll(String script) {
        return nodes.stream().map(node -> node.sh(script)).toList();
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

    /** Starts the project without Outrider. Its files are an ordinary user's, and n2's Traefik runs as that user. */
    private void runTheProject(DockerHost node) {
        node.sh("""
                ip route add 203.0.113.0/24 via %s
                mount -t tmpfs -o mode=755 srv /srv
                cp -r %s /srv/stack && cd /srv/stack
                rm -rf certs && cp -r %s certs
                printf '%%s=%s\\n' NODE COMPOSE_PROFILES >.env
                if [ "$(hostname)" = n2 ]; then echo PROXY_USER=1000:1000 >>.env; fi
                chown -R 1000:1000 . && chmod 755 dynamic && chmod u+w compose.yaml
                if [ -e prepare ]; then sh prepare; fi
                docker compose up -d
                """.formatted(BridgedHosts.LAN_USER, PROJECT, certificates, name(node)));
    }

    /** The printed text has to be the page's. Its lines are the only change in the user's files. */
    private static void addPrintedLines(DockerHost node, String printed) throws IOException {
        String shown = ManualSection.OWN_TRAEFIK_OTHERS.file();
        assertThat(printed.substring(printed.indexOf('\n') + 1)).startsWith(shown.strip());
        List<String> lines = shown.lines()
                .filter(line -> line.startsWith("    "))
                .map(line -> line.substring(4))
                .toList();
        assertThat(lines).hasSize(3);
        node.sh("""
                cd /srv/stack
                printf '%%s\\n' '%s' '%s' >>compose.yaml
                sed -i '/--entryPoints.websecure.address=/a\\      %s' compose.yaml
                """.formatted(lines.toArray()));
    }

    /** Types that on the host, in the first host's checkout; it has to succeed. */
    String type(DockerHost node, String commands) {
        return reader.type(node, commands);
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
        node.sh("cd /srv/stack && docker compose --profile %s %s".formatted(name(node), arguments));
    }

    /** What a command of Outrider's prints there, however it ends. */
    String outrider(DockerHost node, String arguments) {
        return node.run("outrider " + arguments).said();
    }

    /** What the node answers the client with that address for {@code https://PLACE}. */
    GrownAnswer get(String client, DockerHost node, String place, String... options) {
        List<String> curl = new ArrayList<>(List.of("curl", "-sS", "-m", "10", "-w", GrownAnswer.FORMAT));
        curl.addAll(List.of("--cacert", certificates.resolve("ca.pem").toString(), "--interface", client));
        curl.addAll(List.of("--connect-to", "::" + node.address() + ":", "https://" + place));
        curl.addAll(List.of(options));
        return new GrownAnswer(
                Debian.run(60, hosts.network().on(DockerHosts.CLIENT, curl).toArray(String[]::new))
                        .said());
    }

    @Override
    public void close() {
        hosts.close();
    }
}
