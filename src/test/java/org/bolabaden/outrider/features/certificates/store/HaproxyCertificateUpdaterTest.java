package org.bolabaden.outrider.features.certificates.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.bolabaden.outrider.blackbox.Pki;
import org.bolabaden.outrider.core.haproxy.EachHaproxy;
import org.bolabaden.outrider.core.haproxy.HaproxyVersion;
import org.bolabaden.outrider.core.haproxy.socket.RuntimeSocket;
import org.bolabaden.outrider.features.outputs.proxyfiles.StartedFiles;
import org.bolabaden.outrider.support.process.FreePorts;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;

/** Each supported HAProxy takes, renews and drops certificates over its socket. */
@Tag("slow")
class HaproxyCertificateUpdaterTest {
    @TempDir
    Path directory;

    private final int port = FreePorts.next();

    @EachHaproxy
    void aRunningHaproxyFollowsTheCertificates(HaproxyVersion version) throws Exception {
        TestAuthority ca = new TestAuthority(directory.resolve("ca"));
        CertificateWithKey first = ca.issue("shop.example.org").keyed();
        CertificateWithKey renewed =
                ca.issueWithKey("genrsa -out %s 2048", "shop.example.org").keyed();
        CertificateWithKey wild = ca.issue("*.example.net").keyed();
        Path certificates = directory.resolve("outrider-certificates");
        StartedFiles.WRITER.keepForHaproxy(certificates, List.of());
        RuntimeSocket runtime = new RuntimeSocket(directory.resolve("s").toString(), Duration.ofSeconds(30));
        HaproxyCertificateUpdater socket = new HaproxyCertificateUpdater(runtime, certificates);
        Process haproxy = start(version, certificates);
        try {
            await().ignoreExceptions().until(() -> !runtime.request("show info").isEmpty());
            assertThat(shown("shop.example.org")).contains("no-certificate.outrider.invalid");

            socket.follow(List.of(first));
            assertThat(shown("shop.example.org")).contains(first.chainPem());

            // A transaction that an Outrider left open when it was killed.
            runtime.request("set ssl cert "
                    + certificates.resolve(
                            PemBundleCodec.fileName(first.metadata().names())) + " <<\n" + first.chainPem()
                    + first.keyPem());
            socket.follow(List.of(wild, renewed));
            assertThat(shown("shop.example.org")).contains(renewed.chainPem());

            socket.follow(List.of(wild));
            assertThat(shown("shop.example.net")).contains(wild.chainPem());
            assertThat(shown("shop.example.org")).contains("no-certificate.outrider.invalid");
        } finally {
            haproxy.destroyForcibly().waitFor();
        }
    }

    private Process start(HaproxyVersion version, Path certificates) throws IOException {
        Path file = Files.writeString(
                directory.resolve("haproxy.cfg"), """
                global
                  stats socket %s level admin
                frontend edge
                  mode http
                  timeout client 5s
                  bind 127.0.0.1:%d ssl crt %s
                """.formatted(directory.resolve("s"), port, certificates));
        return new ProcessBuilder(version.program().toString(), "-db", "-f", file.toString())
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve("log").toFile())
                .start();
    }

    /** Subjects and the whole chain, as openssl prints them. */
    private String shown(String name) {
        return Pki.Programs.run(
                        directory,
                        "openssl",
                        "s_client",
                        "-showcerts",
                        "-connect",
                        "127.0.0.1:" + port,
                        "-servername",
                        name)
                .text()
                .replaceAll("(?s)(-----END CERTIFICATE-----\n) 1 s:.*?(-----BEGIN)", "$1$2");
    }
}
