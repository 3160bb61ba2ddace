package org.bolabaden.outrider.features.certificates.store;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Base64;
import java.util.HexFormat;
import org.bolabaden.outrider.blackbox.Pki;
import org.bolabaden.outrider.features.fleet.certificates.UnusableCertificateException;
import org.bolabaden.outrider.support.files.Sha256;

/** A root and an intermediate, run by openssl, that issue certificates with any dates and any kind of key. */
public final class TestAuthority {
    public static final String SEC1 = "ecparam -name prime256v1 -genkey -out %s";

    private static final DateTimeFormatter DATE =
            DateTimeFormatter.ofPattern("yyyyMMddHHmmss'Z'").withZone(ZoneOffset.UTC);

    private final Path directory;
    private final Path root;
    private final Instant began = Instant.now();
    private int issued;

    /** PEM texts. */
    public record Issued(String leaf, String issuer, String key, String fingerprint) {
        public String fullChain() {
            return leaf + issuer;
        }

        public String withKey() {
            return fullChain() + key;
        }

        public CertificateWithKey keyed() throws UnusableCertificateException {
            return PemBundleCodec.read("# imported by alder\n" + withKey()).getFirst();
        }
    }

    public TestAuthority(Path directory) throws IOException {
        this.directory = directory;
        root = new Pki(directory).ca();
        openssl(SEC1.formatted("middle.key"));
        openssl("req -new -key middle.key -out middle.csr -subj /CN=middle -addext basicConstraints=critical,CA:TRUE");
        openssl(
                "ca -batch -notext -config settings -cert ca.pem -keyfile ca.key -days 400 -in middle.csr -out middle.pem");
    }

    public Path root() {
        return root;
    }

    /** Valid for 45 days, and newer than all that were issued before. */
    public Issued issue(String... names) throws IOException {
        return issue(SEC1, names);
    }

    /** The same, with the key that this openssl command writes to {@code %s}. */
    public Issued issueWithKey(String keyCommand, String name) throws IOException {
        return issue(keyCommand, new String[] {name});
    }

    private Issued issue(String keyCommand, String[] names) throws IOException {
        Instant from = began.minus(Duration.ofHours(1)).plusSeconds(issued);
        return issue(keyCommand, from, from.plus(Duration.ofDays(45)), names);
    }

    /** Valid between those days, counted from now. */
    public Issued issueFor(int fromDay, int toDay, String... names) throws IOException {
        return issue(SEC1, began.plus(Duration.ofDays(fromDay)), began.plus(Duration.ofDays(toDay)), names);
    }

    private Issued issue(String keyCommand, Instant from, Instant to, String[] names) throws IOException {
        String file = "leaf" + issued++;
        openssl(keyCommand.formatted(file + ".key"));
        openssl("req -new -key %1$s.key -out %1$s.csr -subj /CN=%1$s -addext subjectAltName=DNS:%2$s"
                .formatted(file, String.join(",DNS:", names)));
        openssl(
                "ca -batch -notext -config settings -cert middle.pem -keyfile middle.key -in %1$s.csr -out %1$s.pem -startdate %2$s -enddate %3$s"
                        .formatted(file, DATE.format(from), DATE.format(to)));
        String leaf = read(file + ".pem");
        byte[] der = Base64.getMimeDecoder().decode(leaf.replaceAll("-----.*-----", ""));
        return new Issued(
                leaf,
                read("middle.pem"),
                read(file + ".key"),
                HexFormat.of().formatHex(Sha256.digest().digest(der)));
    }

    private String read(String file) throws IOException {
        return Files.readString(directory.resolve(file));
    }

    private void openssl(String arguments) {
        Pki.Programs.Ended ended = Pki.Programs.run(directory, "openssl", arguments.split(" "));
        assertThat(ended.exit()).as(ended.text()).isZero();
    }
}
