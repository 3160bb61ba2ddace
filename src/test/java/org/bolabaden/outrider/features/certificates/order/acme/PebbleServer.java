package org.bolabaden.outrider.features.certificates.order.acme;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.Base64;
import java.util.Optional;
import org.bolabaden.outrider.acceptance.PebbleCa;
import org.bolabaden.outrider.blackbox.Debian;
import org.bolabaden.outrider.blackbox.Pki;
import org.bolabaden.outrider.core.config.settings.CertificateSettings;
import org.bolabaden.outrider.support.process.FreePorts;
import org.bolabaden.outrider.support.process.RunningServer;
import org.junit.jupiter.api.Assumptions;
import org.shredzone.acme4j.AccountBuilder;
import org.shredzone.acme4j.exception.AcmeException;

/**
 * The test CA of Let's Encrypt on loopback, in a release that knows renewal windows. It asks the test's own name
 * server.
 */
public final class PebbleServer implements AutoCloseable {
    private final Path directory;
    private final Pki pki;
    private final int port = FreePorts.next();
    private final int management = FreePorts.next();
    private final int dnsPort;
    private final Pki.Issued own;
    private RunningServer server;
    private CaFront front;
    private String binding = "";

    /** @param httpPort at which it asks for challenges of HTTP-01 */
    public PebbleServer(Path parent, int dnsPort, int httpPort) throws IOException {
        this.directory = Files.createDirectories(parent.resolve("pebble"));
        this.dnsPort = dnsPort;
        pki = new Pki(directory);
        own = pki.issue("pebble", "IP:127.0.0.1");
        Files.writeString(directory.resolve("pebble.json"), """
                {"pebble": {"listenAddress": "127.0.0.1:%s", "managementListenAddress": "127.0.0.1:%s", "httpPort": %s, "tlsPort": %3$s,
                  "certificate": "%4$s", "privateKey": "%5$s", "externalAccountMACKeys": {"customer": "%6$s"}, "retryAfter": {"authz": 1, "order": 1}}}
                """.formatted(
                        port, management, httpPort, own.certificate(), own.key(), PebbleCa.EXTERNAL_KEY));
    }

    private static String program() {
        Path program = Debian.cache().resolve("pebble/pebble");
        Assumptions.assumeTrue(
                Files.isExecutable(program) || "true".equals(System.getenv("CI")), "Pebble is absent: run .ci/pebble");
        return program.toString();
    }

    public PebbleServer start() throws IOException {
        server = new RunningServer(
                directory,
                port,
                "env",
                "PEBBLE_VA_NOSLEEP=1",
                "PEBBLE_AUTHZREUSE=0",
                program(),
                "-config",
                "pebble.json",
                "-dnsserver",
                "127.0.0.1:" + dnsPort);
        return this;
    }

    /** Puts a proxy before it, at which all clients ask from now on. */
    public CaFront behindAFront() throws IOException, GeneralSecurityException {
        front = new CaFront(own, pki.ca(), port);
        return front;
    }

    /** Has the nodes bind their accounts by the key in that file. */
    public void bindBy(Path keyFile) {
        binding = ", external_account: {key_id: customer, key_file: %s}".formatted(keyFile);
    }

    /** The line of watcher.yaml for it. */
    public String settings() {
        return "certificates: {email: admin@example.org, directory: '%s', ca_file: %s%s}"
                .formatted(url(), pki.ca(), binding);
    }

    URI url() {
        return URI.create("https://127.0.0.1:" + (front == null ? port : front.port()) + "/dir");
    }

    /** Returns a client with a new account key, which binds its account by the key in that file. */
    AcmeClient boundBy(Path keyFile) {
        return new AcmeClient(
                url(),
                Optional.of(pki.ca()),
                "admin@example.org",
                AcmeKeyPairs.fresh(),
                Optional.of(new CertificateSettings.ExternalAccount("customer", keyFile)),
                Optional.empty());
    }

    /** Deactivates an account, as its owner does after its key has leaked. */
    public void deactivate(KeyPair account) throws OrderException, AcmeException {
        AcmeSession session = new AcmeSession(url(), Optional.of(pki.ca()), Duration.ofMinutes(1));
        new AccountBuilder()
                .onlyExisting()
                .useKeyPair(account)
                .create(session.session())
                .deactivate();
    }

    /** How many lines of its log have that text. */
    public long logged(String text) throws IOException {
        return server.log().lines().filter(line -> line.contains(text)).count();
    }

    public long issued() throws IOException {
        return logged("Issued certificate");
    }

    public void suggest(X509Certificate certificate, RenewalWindow window)
            throws IOException, GeneralSecurityException {
        String pem = "-----BEGIN CERTIFICATE-----\n" + Base64.getEncoder().encodeToString(certificate.getEncoded())
                + "\n-----END CERTIFICATE-----\n";
        String response =
                "{\"suggestedWindow\": {\"start\": \"%s\", \"end\": \"%s\"}}".formatted(window.start(), window.end());
        Pki.Programs.Ended ended = Pki.Programs.run(
                directory,
                "curl",
                "-sSf",
                "--noproxy",
                "*",
                "--cacert",
                pki.ca().toString(),
                "-d",
                JsonNodeFactory.instance
                        .objectNode()
                        .put("Certificate", pem)
                        .put("ARIResponse", response)
                        .toString(),
                "https://127.0.0.1:" + management + "/set-renewal-info/");
        assertThat(ended.exit()).as(ended.text()).isZero();
    }

    @Override
    public void close() {
        if (front != null) {
            front.close();
        }
        if (server != null) {
            server.close();
        }
    }
}
