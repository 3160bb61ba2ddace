package org.bolabaden.outrider.endtoend.docker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.bolabaden.outrider.acceptance.Cluster;
import org.bolabaden.outrider.acceptance.LoadRequests;
import org.bolabaden.outrider.acceptance.PublicDns;
import org.bolabaden.outrider.acceptance.Report;
import org.bolabaden.outrider.acceptance.Request;
import org.bolabaden.outrider.acceptance.Traffic;
import org.bolabaden.outrider.blackbox.Artefact;
import org.bolabaden.outrider.blackbox.Debian;
import org.bolabaden.outrider.features.dns.update.CloudflareStandIn;

/** Three Docker hosts, each with a Traefik of its user's and an Outrider, that pass requests on by headers. */
final class TraefikHosts implements Cluster, AutoCloseable {
    static final Duration TIMEOUT = Duration.ofMinutes(2);
    // Keeps a connection to each node, and prints how many seconds after the first one the last one answers for a host.
    private static final String STOPWATCH = """
        import http.client, ssl, sys, time
        doors = [http.client.HTTPSConnection(address, context=ssl._create_unverified_context()) for address in sys.argv[2:]]
        times = []
        while doors:
            for door in list(doors):
                door.request("GET", "/", headers={"Host": sys.argv[1]})
                if door.getresponse().read().startswith(b"served by"):
                    times.append(time.monotonic())
                    doors.remove(door)
            time.sleep(0.02)
        print(times[-1] - times[0])
        """;

    private final DockerHosts hosts = new DockerHosts();
    private final List<DockerHost> nodes = new ArrayList<>();
    private final Report report = new Report("docker");
    private Traffic traffic;

    TraefikHosts() throws IOException {}

    void start() throws IOException {
        for (int number = 1; number <= 3; number++) {
            nodes.add(hosts.up(number));
        }
        hosts.internet().publish(nodes);
        Files.writeString(file("large"), large());
        Files.writeString(file("nginx.conf"), """
            master_process off;
            events {}
            http { server {
              access_log off;
              location = / { return 200 "served by $hostname\\n"; }
              location = /large { root /srv; }
              location / { return 200 "$hostname $host $request_uri $http_x_real_ip\\n"; }
            } }
            """);
        node(1).sh(
                        "openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=client -keyout %s -out %s"
                                .formatted(file("client.key"), file("client.pem")));
        for (DockerHost node : nodes) {
            startTraefik(node);
            await("the wildcard of " + node)
                    .atMost(TIMEOUT)
                    .pollInterval(Duration.ofSeconds(1))
                    .until(() -> get(node, "https://nobody.example.org/"), said -> said.endsWith("404"));
        }
        nodes.forEach(this::startOutrider);
    }

    /** What each container answers at /large. */
    static String large() {
        return IntStream.range(0, 40_000).mapToObj(line -> line + "\n").collect(Collectors.joining());
    }

    /** With a wildcard by DNS-01, and certificates by HTTP-01 for what that does not cover. */
    private void startTraefik(DockerHost node) {
        node.sh("""
            mkdir -p /etc/traefik/dynamic
            cat >/etc/traefik/traefik.yml <<'END'
            global: {checkNewVersion: false}
            api: {}
            providers:
              providersThrottleDuration: 200ms
              docker: {exposedByDefault: false, defaultRule: "Host(`{{ normalize .Name }}.example.org`)"}
              file: {directory: /etc/traefik/dynamic, watch: true}
            entryPoints:
              web: {address: ":80", allowACMEByPass: true, forwardedHeaders: {trustedIPs: [10.8.0.1, 10.8.0.2, 10.8.0.3]}}
              websecure:
                address: ":443"
                forwardedHeaders: {trustedIPs: [10.8.0.1, 10.8.0.2, 10.8.0.3]}
            certificatesResolvers:
              dns: {acme: {storage: /dns.json, keyType: EC256, dnsChallenge: {provider: cloudflare, resolvers: ["%2$s:53"]}}}
              letsencrypt: {acme: {storage: /http.json, keyType: EC256, httpChallenge: {entryPoint: web}}}
            END
            cp %4$s /etc/traefik/default.key
            cat >/etc/traefik/dynamic/tls.yaml <<'END'
            http:
              routers:
                wildcard: {rule: "Host(`wildcard.example.org`)", service: noop@internal, tls: {certResolver: dns, domains: [{main: "*.example.org"}]}}
            tls:
              stores: {default: {defaultCertificate: {certFile: /client.pem, keyFile: /etc/traefik/default.key}}}
              options: {clients: {clientAuth: {caFiles: [/client.pem], clientAuthType: RequireAndVerifyClientCert}}}
            END
            docker run -d --name traefik --restart always --network host -v /etc/traefik:/etc/traefik -v %1$s:/client.pem:ro \\
                -e CF_DNS_API_TOKEN=%3$s -v /run/docker.sock:/var/run/docker.sock:ro traefik:v3.7.23
            """.formatted(file("client.pem"), PublicDns.ADDRESS, CloudflareStandIn.TOKEN, file("client.key")));
    }

    void startOutrider(DockerHost node) {
        node.sh("""
            mkdir -p /etc/haproxy
            (umask 077; echo the-token-of-these-three-hosts >/etc/bolabaden/peers_token)
            cat >/etc/bolabaden/watcher.yaml <<'END'
            discovery: {ca_file: /etc/traefik/root.pem, docker: "unix:///run/docker.sock"}
            traefik: {https_entrypoint: websecure, cert_resolver: letsencrypt}
            haproxy: {socket: /run/admin.sock, master_socket: /run/master.sock}
            templates:
              - {input: "builtin:traefik-http", output: /etc/traefik/dynamic/outrider.yaml}
              - {input: "builtin:haproxy-tcp", output: /etc/haproxy/tcp.cfg}
            api: {listen: "%2$s:9180"}
            public: true
            peers: {token_file: peers_token}
            state_dir: /var/lib/bolabaden/outrider
            END
            cat >/etc/bolabaden/services.yaml <<'END'
            version: 1
            nodes:
              node1.example.org: {address: 10.8.0.1}
              node2.example.org: {address: 10.8.0.2}
              node3.example.org: {address: 10.8.0.3}
            END
            cp %1$s /etc/traefik/root.pem
            setsid %3$s run >>/run/outrider.log 2>&1 </dev/null &
            echo $! >/run/outrider.pid
            """.formatted(hosts.internet().root(), node.address(), outrider()));
    }

    /** Returns the shell command that runs Outrider on a host. */
    static String outrider() {
        return String.join(" ", Artefact.command());
    }

    List<DockerHost> all() {
        return nodes;
    }

    DockerHost node(int number) {
        return nodes.get(number - 1);
    }

    Path file(String name) {
        return hosts.directory().resolve(name);
    }

    /**
     * Returns the command that starts a container without published ports, with the usual labels and these. A label
     * that begins with a dot, such as {@code .rule=…}, belongs to its router.
     */
    String container(String name, String... labels) {
        String words = Stream.concat(
                        Stream.of(
                                "enable=true",
                                "http.services." + name + ".loadbalancer.server.port=80",
                                ".entrypoints=websecure",
                                ".tls=true",
                                ".tls.certresolver=letsencrypt"),
                        Stream.of(labels))
                .map(label -> "--label 'traefik." + (label.startsWith(".") ? "http.routers." + name : "") + label + "'")
                .collect(Collectors.joining(" "));
        return "docker run -d --restart unless-stopped --name %1$s --hostname %1$s %2$s -v %3$s:/etc/nginx/nginx.conf:ro -v %4$s:/srv/large:ro nginx:1.31"
                .formatted(name, words, file("nginx.conf"), file("large"));
    }

    /** Requests the URL from that node as a client, and returns the body followed by the status. */
    String get(DockerHost node, String url, String... options) {
        List<String> command = new ArrayList<>(List.of(
                "curl",
                "-sS",
                "-m",
                "10",
                "--cacert",
                hosts.internet().root().toString(),
                "-w",
                "%{http_code}",
                "--connect-to",
                "::" + node.address() + ":",
                url));
        command.addAll(List.of(options));
        return asClient(command);
    }

    /** Starts a container with Traefik's default rule, and says how long after its own node all nodes answer for it. */
    double secondsUntilAllAnswer(DockerHost node, String name) {
        CompletableFuture<String> watch = CompletableFuture.supplyAsync(() -> asClient(List.of(
                "/usr/bin/python3", "-c", STOPWATCH, name + ".example.org", "10.8.0.1", "10.8.0.2", "10.8.0.3")));
        node.sh(container(name));
        return Double.parseDouble(watch.join());
    }

    private String asClient(List<String> command) {
        return Debian.run(60, hosts.network().on(DockerHosts.CLIENT, command).toArray(String[]::new))
                .said();
    }

    /** From now on that site gets so many requests a second, by all nodes. */
    void request(String site, int rate) throws IOException {
        stopClients();
        traffic = hosts.request(new LoadRequests(
                Internet.DOMAIN,
                List.of("https://" + site),
                Duration.ofSeconds(1).dividedBy(rate),
                true,
                0,
                ""));
        await().atMost(TIMEOUT).until(() -> traffic.since(0).size() > 2 * rate);
    }

    void stopClients() {
        if (traffic != null) {
            traffic.stop();
        }
    }

    @Override
    public void awaitWell() {
        for (DockerHost node : nodes) {
            await(node.name())
                    .atMost(TIMEOUT)
                    .pollInterval(Duration.ofSeconds(1))
                    .untilAsserted(() -> {
                        assertThat(node.api("/api/v1/backends"))
                                .isNotEmpty()
                                .filteredOn(backend ->
                                        !backend.path("status").asText().equals("up"))
                                .isEmpty();
                        assertThat(node.api("/api/v1/drains")).isEmpty();
                    });
        }
    }

    @Override
    public Traffic traffic() {
        return traffic;
    }

    @Override
    public long lostWrites(List<Request> requests) {
        return 0;
    }

    @Override
    public Report report() {
        return report;
    }

    @Override
    public void close() throws IOException {
        try {
            report.write();
        } finally {
            hosts.close();
        }
    }
}
