package org.bolabaden.outrider.features.certificates.store;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.bolabaden.outrider.blackbox.Pki;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The directories that lego, certbot and people fill, with files as openssl writes them. */
@Tag("slow")
class CertificateImportReaderTest {
    private static final String SHOP = "shop.example.org";
    private static TestAuthority ca;

    @TempDir
    Path directory;

    private CertificateImportReader imports;

    @BeforeAll
    static void authority(@TempDir Path place) throws IOException {
        ca = new TestAuthority(place);
    }

    @BeforeEach
    void watch() {
        imports = new CertificateImportReader(directory, new NodeName("alder"), List.of(ca.root()));
    }

    private void write(String name, String text) throws IOException {
        Files.createDirectories(directory.resolve(name).getParent());
        Files.writeString(directory.resolve(name), text);
    }

    private List<CertificateWithKey> found() {
        imports.scan(Instant.now());
        return imports.scan(Instant.now());
    }

    private void assertFinds(TestAuthority.Issued... all) {
        List<CertificateWithKey> found = found();
        assertThat(imports.faults()).isEmpty();
        assertThat(found.stream().map(one -> one.metadata().fingerprint()))
                .containsExactlyInAnyOrderElementsOf(
                        Stream.of(all).map(TestAuthority.Issued::fingerprint).toList());
        assertThat(found).allSatisfy(one -> assertThat(one.chain()).hasSize(2));
    }

    private void assertRefuses(String file, String why) {
        assertThat(found()).isEmpty();
        assertThat(imports.faults()).anySatisfy(fault -> {
            assertThat(fault.cause().orElseThrow().subject()).endsWith(file);
            assertThat(fault.cause().orElseThrow().why()).contains(why);
        });
    }

    @Test
    void legosDirectoryIsRead() throws IOException {
        TestAuthority.Issued wild = ca.issue("*.example.org", "example.org");
        TestAuthority.Issued shop = ca.issue(SHOP);
        for (var one : Map.of("_.example.org", wild, SHOP, shop).entrySet()) {
            String base = ".lego/certificates/" + one.getKey();
            write(base + ".crt", one.getValue().leaf() + "\n" + one.getValue().issuer());
            write(base + ".issuer.crt", one.getValue().issuer());
            write(base + ".key", one.getValue().key());
            write(base + ".json", "{}");
        }
        write(".lego/accounts/acme/keys/admin.key", "not read");

        assertFinds(wild, shop);
    }

    @Test
    void certbotsLinksAreFollowedToEachRenewal() throws IOException {
        Path live = Files.createDirectories(directory.resolve("live/shop"));
        for (int number = 1; number <= 2; number++) {
            TestAuthority.Issued one = ca.issue(SHOP);
            for (var file : Map.of(
                            "cert",
                            one.leaf(),
                            "chain",
                            one.issuer(),
                            "fullchain",
                            one.fullChain(),
                            "privkey",
                            one.key())
                    .entrySet()) {
                String kept = "archive/shop/" + file.getKey() + number + ".pem";
                write(kept, file.getValue());
                Files.deleteIfExists(live.resolve(file.getKey() + ".pem"));
                Files.createSymbolicLink(live.resolve(file.getKey() + ".pem"), Path.of("../..", kept));
            }

            assertFinds(one);
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                TestAuthority.SEC1,
                "ecparam -name secp384r1 -genkey -noout -out %s",
                "genpkey -algorithm EC -pkeyopt ec_paramgen_curve:P-256 -out %s",
                "genrsa -traditional -out %s 2048",
                "genpkey -algorithm RSA -out %s"
            })
    void oneFileWithEverythingIsReadInAnyOrderAndWithCrlf(String key) throws IOException {
        TestAuthority.Issued one = ca.issueWithKey(key, SHOP);
        String root = Files.readString(ca.root());
        write(
                "shop.pem",
                ("\uFEFFBag Attributes\n" + one.key() + root + one.issuer() + one.leaf()).replace("\n", "\r\n"));

        assertFinds(one);
    }

    @Test
    void aPairThatIsHalfWrittenIsTakenOnceItIsWhole() throws IOException {
        TestAuthority.Issued next = ca.issue(SHOP);
        write("shop.key", ca.issue(SHOP).key());
        write("shop.crt", next.fullChain().substring(0, next.leaf().length() + 100));
        assertRefuses("shop.crt", "ends in the middle");

        write("shop.crt", next.fullChain());
        assertRefuses("shop.crt", "no RSA or EC key in the directory belongs to this certificate");

        write("shop.key", next.key());
        assertFinds(next);
    }

    @Test
    void filesThatStillChangeAreNotJudged() throws IOException {
        write("shop.crt", ca.issue(SHOP).fullChain());

        assertThat(imports.scan(Instant.now())).isEmpty();
        assertThat(imports.faults()).isEmpty();
    }

    @Test
    void aCertificateOfTomorrowWaitsForItsDay() throws IOException {
        write("shop.pem", ca.issueFor(1, 40, SHOP).withKey());

        assertRefuses("shop.pem", "its validity begins at");
        assertThat(imports.scan(Instant.now().plus(Duration.ofDays(2)))).hasSize(1);
        assertThat(imports.faults()).isEmpty();
    }

    private void openssl(String arguments) {
        Pki.Programs.Ended ended = Pki.Programs.run(directory, "openssl", arguments.split(" ", -1));
        assertThat(ended.exit()).as(ended.text()).isZero();
    }

    /** Writes the three parts under hidden names, for openssl to convert. */
    private TestAuthority.Issued parts() throws IOException {
        TestAuthority.Issued one = ca.issue(SHOP);
        write(".leaf", one.leaf());
        write(".issuer", one.issuer());
        write(".key", one.key());
        return one;
    }

    @ParameterizedTest
    @CsvSource({
        "shop_example_org.crt, shop_example_org.ca-bundle, shop.key",
        "8f3a1c.crt, gd_bundle-g2.crt, generated-private-key.txt",
        "certificate, intermediate.ca, private",
        "certs/shop.crt, chains/vendor.pem, private/shop.key"
    })
    void theThreePartsAreFoundUnderAnyNames(String leaf, String chain, String key) throws IOException {
        TestAuthority.Issued one = ca.issue(SHOP);
        write(leaf, one.leaf());
        write(chain, one.issuer() + Files.readString(ca.root()));
        write(key, one.key());
        write("README", "Copy all from -----BEGIN CERTIFICATE----- on.");
        write("shop.csr", "-----BEGIN CERTIFICATE REQUEST-----\nAAAA\n-----END CERTIFICATE REQUEST-----\n");
        write("shop.pem.old", ca.issue("old.example.org").withKey());

        assertFinds(one);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "x509 -in .leaf -outform DER -out shop.cer;x509 -in .issuer -outform DER -out ca.der;pkey -in .key -outform DER -out shop.key",
                "crl2pkcs7 -nocrl -certfile .leaf -certfile .issuer -out shop.p7b;pkcs8 -topk8 -nocrypt -in .key -outform DER -out shop.pk8",
                "crl2pkcs7 -nocrl -certfile .issuer -certfile .leaf -outform DER -out shop.p7b;pkey -in .key -out shop.key",
                "x509 -in .leaf -out shop.crt;x509 -in .issuer -addtrust serverAuth -out ca.crt;pkey -in .key -out shop.key"
            })
    void derAndPkcs7AreRead(String commands) throws IOException {
        TestAuthority.Issued one = parts();
        Stream.of(commands.split(";", -1)).forEach(this::openssl);

        assertFinds(one);
    }

    @Test
    void textThatWindowsHasSavedAsUnicodeIsRead() throws IOException {
        TestAuthority.Issued one = ca.issue(SHOP);
        Files.writeString(directory.resolve("shop.txt"), "\uFEFF" + one.withKey(), StandardCharsets.UTF_16LE);

        assertFinds(one);
    }

    @Test
    void aPfxIsNamedUntilItsRemedyIsFollowedAndAgainWhenItIsRenewed() throws IOException {
        TestAuthority.Issued one = parts();
        openssl("pkcs12 -export -in .leaf -certfile .issuer -inkey .key -passout pass:secret -out shop.pfx");
        assertRefuses("shop.pfx", "openssl pkcs12 -nodes -in FILE -out shop.pem");

        openssl("pkcs12 -nodes -in shop.pfx -out shop.pem -passin pass:secret");
        assertFinds(one);

        Files.setLastModifiedTime(
                directory.resolve("shop.pem"), FileTime.from(Instant.now().minus(Duration.ofDays(80))));
        assertThat(found()).hasSize(1);
        assertThat(imports.faults())
                .singleElement()
                .matches(fault -> fault.cause().orElseThrow().subject().endsWith("shop.pfx"));
    }

    @Test
    void aLeafWithoutItsChainIsServedAndNamedUntilTheChainIsThere() throws IOException {
        TestAuthority.Issued one = ca.issue(SHOP);
        write("shop.pem", one.leaf() + one.key());

        assertThat(found()).hasSize(1);
        assertThat(imports.faults()).singleElement().satisfies(fault -> {
            assertThat(fault.cause().orElseThrow().title()).endsWith("shop.pem is served without its chain");
            assertThat(fault.cause().orElseThrow().why()).contains("'CN=middle'");
            assertThat(fault.cause().orElseThrow().next()).contains("ca-bundle");
        });

        write("shop.ca-bundle", one.issuer());
        assertFinds(one);
    }

    @Test
    void aLeafThatANamedRootOrItsOwnKeyHasSignedNeedsNoChain() {
        String request = "req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=%1$s"
                + " -addext subjectAltName=DNS:%1$s.example.org -keyout %1$s.key -out %1$s.crt";
        openssl(request.formatted("wiki"));
        openssl(request.formatted("shop") + " -CA " + ca.root() + " -CAkey "
                + ca.root().resolveSibling("ca.key"));

        assertThat(found()).hasSize(2);
        assertThat(imports.faults()).isEmpty();
    }

    @Test
    void whatCannotBeImportedAsItCameIsNamed() throws IOException {
        TestAuthority.Issued one = parts();
        openssl("pkcs12 -export -in .leaf -inkey .key -passout pass: -out download");
        openssl("req -new -key .key -subj /CN=shop -out request.crt");
        openssl(
                "req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=nas.example.org -keyout nas.key -out nas.crt");
        for (String file : List.of("shop.zip", "shop.jks", "acme.json", "a/b/c/d/e/shop.pem")) {
            write(file, "x");
        }
        write("vault.json", "{\"certificate\": \"%s\"}".formatted(one.leaf().replace("\n", "\\n")));

        assertRefuses("download", "PKCS#12");
        assertRefuses("request.crt", "signing request");
        assertRefuses("nas.crt", "");
        assertRefuses("shop.zip", "unpack it");
        assertRefuses("shop.jks", "keytool");
        assertRefuses("acme.json", "Traefik's own store");
        assertRefuses("vault.json", "jq -r");
        assertRefuses("a/b/c/d/e", "move it up");
    }

    @Test
    void aKeyWithoutItsCertificateIsNamedUnlessItIsAnAccounts() throws IOException {
        TestAuthority.Issued one = ca.issue(SHOP);
        write("account.key", ca.issue(SHOP).key());
        write("keys/0000_key-certbot.pem", ca.issue(SHOP).key());
        write("shop.key", one.key());
        write("shop.ca-bundle", one.issuer());
        assertRefuses("shop.key", "add the certificate");

        write("shop.crt", one.leaf());
        assertFinds(one);
    }

    @Test
    void aFileOfAnotherKindThatNeverRestsHoldsNothingUp() throws IOException {
        write("shop.pem", ca.issue(SHOP).withKey());
        write("progress", "1");
        imports.scan(Instant.now());
        write("progress", "12");

        assertThat(imports.scan(Instant.now())).hasSize(1);
    }

    @Test
    void whatAProxyWouldRefuseIsNotImported() throws IOException {
        write("weak.pem", ca.issueWithKey("genrsa -out %s 1024", SHOP).withKey());
        write("locked.key", "-----BEGIN ENCRYPTED PRIVATE KEY-----\nAAAA\n-----END ENCRYPTED PRIVATE KEY-----\n");
        write("empty.crt", "");
        write("open.pem", ca.issue(SHOP).withKey());
        Files.setPosixFilePermissions(directory.resolve("open.pem"), PosixFilePermissions.fromString("rw-rw-rw-"));
        Files.createSymbolicLink(directory.resolve("gone.pem"), Path.of("nowhere"));

        assertRefuses("weak.pem", "1024 bits");
        assertRefuses("locked.key", "passphrase");
        assertRefuses("empty.crt", "no PEM text");
        assertRefuses("open.pem", "chmod go-w");
        assertRefuses("gone.pem", "does not exist");
    }
}
