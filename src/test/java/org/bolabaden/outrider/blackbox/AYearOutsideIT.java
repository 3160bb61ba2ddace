package org.bolabaden.outrider.blackbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import org.bolabaden.outrider.apply.dns.update.CloudflareStandIn;
import org.bolabaden.outrider.apply.dns.update.NamedServer;
import org.bolabaden.outrider.config.distribution.GitRepository;
import org.bolabaden.outrider.support.files.DirectoryListing;
import org.bolabaden.outrider.support.process.RunningServer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/**
 * What befalls the services outside within a year. Each is told once, with its remedy, and is right again without a
 * restart.
 */
@Execution(ExecutionMode.CONCURRENT)
@Tag("long")
class AYearOutsideIT {
    private static final String NAME = "www.example.org";
    private static final String RECORD = "names: [" + NAME + "], address: 203.0.113.1, interval: 1s";

    @TempDir
    Path directory;

    private Sidecar sidecar;
    private int read;

    @BeforeEach
    void aNode() {
        sidecar = new Sidecar(directory).services("version: 1\n");
    }

    @AfterEach
    void stop() {
        sidecar.close();
    }

    private List<String> events(String name) {
        return sidecar.events().stream()
                .skip(read)
                .filter(event -> event.path("event").asText().equals(name))
                .map(event -> event.path("reason").asText())
                .toList();
    }

    /** The fault outlasts another attempt, and is fixed then. */
    private void isToldOnce(String trouble, String remedy, Callable<?> mending, String over) throws Exception {
        await().atMost(Sidecar.TIMEOUT)
                .during(Duration.ofSeconds(3))
                .until(() -> !events(trouble).isEmpty());
        mending.call();
        await().atMost(Sidecar.TIMEOUT).until(() -> !events(over).isEmpty());
        assertThat(events(trouble)).singleElement().asString().contains(remedy);
        read = sidecar.events().size();
    }

    @Test
    void cloudflaresTokenExpiresAndItsQuotaIsMet() throws Exception {
        try (CloudflareStandIn api = new CloudflareStandIn()) {
            sidecar.write("token", CloudflareStandIn.TOKEN)
                    .watcher("node: node1%ndns: {provider: cloudflare, api_url: \"%s\", token_file: token, %s}%n"
                            .formatted(api.url(), RECORD))
                    .start()
                    .awaitEvent("dns_updated", any -> true);

            api.wants("the-token-of-next-year");
            isToldOnce(
                    "dns_failed",
                    "expected a token",
                    () -> sidecar.write("token", "the-token-of-next-year"),
                    "dns_recovered");

            api.limit(0, Duration.ofSeconds(1));
            api.remove(api.records().getFirst().path("id").asText());
            isToldOnce(
                    "dns_failed",
                    "raise dns.interval",
                    Executors.callable(() -> api.limit(1_200, Duration.ofMinutes(5))),
                    "dns_recovered");

            assertThat(api.of(NAME)).containsExactly("203.0.113.1 outrider node=node1");
        }
    }

    @Test
    void theNameServerIsReplacedByOneWithoutOurRecord() throws Exception {
        int port = Sidecar.freePort();
        try (NamedServer bind = new NamedServer(directory, NamedServer.Program.BIND, port)) {
            sidecar.watcher(
                            "node: node1%ndns: {provider: rfc2136, server: \"127.0.0.1:%d\", zone: example.org, key_file: %s, %s}%n"
                                    .formatted(port, bind.key(), RECORD))
                    .start()
                    .awaitEvent("dns_updated", any -> true);
            read = sidecar.events().size();
        }
        await().atMost(Sidecar.TIMEOUT).until(() -> !events("dns_failed").isEmpty());

        try (var _ = new NamedServer(directory, NamedServer.Program.POWERDNS, port)) {
            isToldOnce("dns_failed", "correct dns.server", () -> "by itself", "dns_updated");
        }
    }

    @Test
    void aGitHostsTokenExpiresAndItIsUpgradedToAnotherHash() throws Exception {
        Path remote = Files.createDirectory(directory.resolve("remote"));
        new GitRepository(remote).write("services.yaml", "version: 1\n").push();
        Pki pki = new Pki(directory.resolve("pki"));
        Pki.Issued own = pki.issue("git");
        int port = Sidecar.freePort();
        try (GitHttp host = new GitHttp(remote, "the-first-token");
                var _ = new RunningServer(
                        directory,
                        port,
                        "socat",
                        "OPENSSL-LISTEN:%d,bind=127.0.0.1,fork,reuseaddr,verify=0,cert=%s,key=%s"
                                .formatted(port, own.certificate(), own.key()),
                        "TCP:" + URI.create(host.url("")).getAuthority())) {
            sidecar.watcher("node: node1\n")
                    .environment("GIT_SSL_CAINFO", pki.ca().toString())
                    .environment("no_proxy", "127.0.0.1")
                    .write("token", "the-first-token")
                    .write(
                            "distribution.yaml",
                            "method: git%nrepo: https://127.0.0.1:%d/registry.git%ntoken_file: token%ninterval: 1s%n"
                                    .formatted(port))
                    .start()
                    .awaitEvent("started", any -> true);
            read = sidecar.events().size();

            host.wantsFromTheNextPostOn("the-second-token");
            await().atMost(Sidecar.TIMEOUT)
                    .until(() -> !events("registry_fetch_failed").isEmpty());
            DirectoryListing.delete(remote);
            String commit = new GitRepository(Files.createDirectory(remote), "sha256")
                    .write("services.yaml", "version: 1\n# later\n")
                    .push();

            isToldOnce(
                    "registry_fetch_failed",
                    "token_file",
                    () -> sidecar.write("token", "the-second-token"),
                    "registry_fetched");
            await().atMost(Sidecar.TIMEOUT)
                    .until(() -> commit.startsWith(sidecar.get("/api/v1/registry")
                            .json()
                            .path("commit")
                            .asText("none")));
        }
    }

    @Test
    void theCertificateForRedisIsRenewedLate() throws Exception {
        Pki pki = new Pki(directory.resolve("pki"));
        Pki.Issued server = pki.issue("redis");
        Pki.Issued own = pki.expired("node1");
        int port = Sidecar.freePort();
        try (var _ = new RunningServer(
                directory,
                port,
                "redis-server --bind 127.0.0.1 --port 0 --tls-port %d --tls-cert-file %s --tls-key-file %s --tls-ca-cert-file %s"
                        .formatted(port, server.certificate(), server.key(), pki.ca())
                        .split(" "))) {
            sidecar.services("version: 1\nnodes: {node1: {address: 127.0.0.1}, node2: {address: 127.0.0.2}}\n")
                    .watcher(
                            "node: node1%npeers: {via: redis, interval: 500ms, redis: {address: \"127.0.0.1:%d\", ca_file: %s, certificate: %s, key: %s}}%n"
                                    .formatted(port, pki.ca(), own.certificate(), own.key()))
                    .start();

            isToldOnce("peer_store_lost", "certificate and key", () -> pki.issue("node1"), "peer_store_back");
        }
    }
}
