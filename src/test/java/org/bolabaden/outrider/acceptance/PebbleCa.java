package org.bolabaden.outrider.acceptance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.bolabaden.outrider.blackbox.Namespaces;
import org.bolabaden.outrider.blackbox.Pki;

/**
 * A CA that speaks ACME: Pebble, which proves names by the public DNS.
 */
public final class PebbleCa {
    /** The HMAC key of the external account {@code customer}. */
    public static final String EXTERNAL_KEY = "q7Vd2Lx9-Tb4Rk8Zm1Hc6Ws3_Np5Gy0Jf7Ua2Ee9Xo4Ci8Bn1Mt6Dr3Ks5Pw0Yh7";

    private final Namespaces network;
    private final String host;
    private final Path directory;
    private final Program pebble;

    /**
     * Answers at port 14000 of {@link PublicDns#ADDRESS}.
     *
     * @param validity of its certificates
     */
    public PebbleCa(Namespaces network, String host, Path parent, Duration validity) throws IOException {
        this(network, host, parent, validity, false);
    }

    public PebbleCa(Namespaces network, String host, Path parent, Duration validity, boolean demandsExternalAccount)
            throws IOException {
        this.network = network;
        this.host = host;
        this.directory = Files.createDirectories(parent.resolve("pebble"));
        ownCertificate();
        Path file = Files.writeString(directory.resolve("pebble.json"), """
                    {"pebble": {"listenAddress": "%1$s:14000", "managementListenAddress": "127.0.0.1:15000",
                      "certificate": "%2$s/own.pem", "privateKey": "%2$s/own.key", "httpPort": 80, "tlsPort": 443,
                      "ocspResponderURL": "", "externalAccountBindingRequired": %4$s, "externalAccountMACKeys": {"customer": "%5$s"},
                      "certificateValidityPeriod": %3$d}}
                    """.formatted(
                        PublicDns.ADDRESS, directory, validity.toSeconds(), demandsExternalAccount, EXTERNAL_KEY));
        pebble = new Program(
                        network,
                        host,
                        directory.resolve("log"),
                        List.of(
                                "env",
                                "PEBBLE_VA_NOSLEEP=1",
                                "PEBBLE_WFE_NONCEREJECT=0",
                                "pebble",
                                "-config",
                                file.toString(),
                                "-dnsserver",
                                PublicDns.ADDRESS + ":53"))
                .start();
        await().atMost(Duration.ofSeconds(20)).ignoreExceptions().until(this::kept);
    }

    private void ownCertificate() {
        String request =
                "req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -keyout own.key -out own.pem -days 2 -subj /CN=acme -addext subjectAltName=IP:";
        Pki.Programs.Ended made = Pki.Programs.run(directory, "openssl", (request + PublicDns.ADDRESS).split(" "));
        assertThat(made.exit()).as(made.text()).isZero();
    }

    /** The TLS certificate of Pebble's own ACME endpoint. */
    public Path own() {
        return directory.resolve("own.pem");
    }

    /** The root of the issued certificates, which clients trust. */
    public Path root() {
        return directory.resolve("root.pem");
    }

    /** A file with {@link #own} and {@link #root}, as the installer's {@code --ca-file} wants it. */
    public Path roots() throws IOException {
        return Files.writeString(directory.resolve("roots.pem"), Files.readString(own()) + Files.readString(root()));
    }

    /** How many certificates it has issued. */
    public long issued() throws IOException {
        return Files.readAllLines(directory.resolve("log")).stream()
                .filter(line -> line.contains("Issued certificate"))
                .count();
    }

    public void stop() {
        pebble.kill();
    }

    private boolean kept() throws IOException {
        Process curl = new ProcessBuilder(network.on(
                        host,
                        List.of("curl", "-sSf", "-k", "-o", root().toString(), "https://127.0.0.1:15000/roots/0")))
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve("curl.log").toFile())
                .start();
        return curl.onExit().join().exitValue() == 0 && Files.readString(root()).contains("BEGIN CERTIFICATE");
    }
}
