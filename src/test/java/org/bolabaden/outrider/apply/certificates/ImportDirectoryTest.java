package org.bolabaden.outrider.apply.certificates;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.bolabaden.outrider.config.registry.NodeName;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The directories that lego, certbot and people fill, with files as openssl writes them. */
@Tag("slow")
class ImportDirectoryTest {
    private static final String SHOP = "shop.example.org";
    private static TestAuthority authority;

    @TempDir
    Path directory;

    private ImportDirectory imports;

    @BeforeAll
    static void authority(@TempDir Path place) throws IOException {
        authority = new TestAuthority(place);
    }

    @BeforeEach
    void watch() {
        imports = new ImportDirectory(directory, new NodeName("alder"));
    }

    private void write(String name, String text) throws IOException {
        Files.createDirectories(directory.resolve(name).getParent());
        Files.writeString(directory.resolve(name), text);
    }

    private List<KeyedCertificate> found() {
        imports.look(Instant.now());
        return imports.look(Instant.now());
    }

    private void assertFinds(TestAuthority.Issued... all) {
        List<KeyedCertificate> found = found();
        assertThat(imports.problems()).isEmpty();
        assertThat(found.stream().map(one -> one.facts().fingerprint()))
                .containsExactlyInAnyOrderElementsOf(
                        Stream.of(all).map(TestAuthority.Issued::fingerprint).toList());
        assertThat(found).allSatisfy(one -> assertThat(one.chain()).hasSize(2));
    }

    private void assertRefuses(String file, String why) {
        assertThat(found()).isEmpty();
        assertThat(imports.problems()).anySatisfy(problem -> {
            assertThat(problem.subject()).endsWith(file);
            assertThat(problem.why()).contains(why);
        });
    }

    @Test
    void legosDirectoryIsRead() throws IOException {
        TestAuthority.Issued wild = authority.issue("*.example.org", "example.org");
        TestAuthority.Issued shop = authority.issue(SHOP);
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
            TestAuthority.Issued one = authority.issue(SHOP);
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
        TestAuthority.Issued one = authority.issueWithKey(key, SHOP);
        String root = Files.readString(authority.root());
        write(
                "shop.pem",
                ("\uFEFFBag Attributes\n" + one.key() + root + one.issuer() + one.leaf()).replace("\n", "\r\n"));

        assertFinds(one);
    }

    @Test
    void aPairThatIsHalfWrittenIsTakenOnceItIsWhole() throws IOException {
        TestAuthority.Issued next = authority.issue(SHOP);
        write("shop.key", authority.issue(SHOP).key());
        write("shop.crt", next.fullChain().substring(0, next.leaf().length() + 100));
        assertRefuses("shop.crt", "ends in the middle");

        write("shop.crt", next.fullChain());
        assertRefuses("shop.crt", "no RSA or EC key in the directory belongs to this certificate");

        write("shop.key", next.key());
        assertFinds(next);
    }

    @Test
    void filesThatStillChangeAreNotJudged() throws IOException {
        write("shop.crt", authority.issue(SHOP).fullChain());

        assertThat(imports.look(Instant.now())).isEmpty();
        assertThat(imports.problems()).isEmpty();
    }

    @Test
    void aCertificateOfTomorrowWaitsForItsDay() throws IOException {
        write("shop.pem", authority.issueFor(1, 40, SHOP).withKey());

        assertThat(found()).isEmpty();
        assertThat(imports.look(Instant.now().plus(Duration.ofDays(2)))).hasSize(1);
    }

    @Test
    void whatAProxyWouldRefuseIsNotImported() throws IOException {
        write("weak.pem", authority.issueWithKey("genrsa -out %s 1024", SHOP).withKey());
        write("locked.key", "-----BEGIN ENCRYPTED PRIVATE KEY-----\nAAAA\n-----END ENCRYPTED PRIVATE KEY-----\n");
        write("empty.crt", "");
        write("open.pem", authority.issue(SHOP).withKey());
        Files.setPosixFilePermissions(directory.resolve("open.pem"), PosixFilePermissions.fromString("rw-rw-rw-"));
        Files.createSymbolicLink(directory.resolve("gone.pem"), Path.of("nowhere"));

        assertRefuses("weak.pem", "1024 bits");
        assertRefuses("locked.key", "passphrase");
        assertRefuses("empty.crt", "no PEM text");
        assertRefuses("open.pem", "chmod go-w");
        assertRefuses("gone.pem", "does not exist");
    }
}
