package org.bolabaden.outrider.features.certificates.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.bolabaden.outrider.core.config.settings.CertificatePaths;
import org.bolabaden.outrider.endtoend.rig.Fleet;
import org.bolabaden.outrider.features.fleet.certificates.NodeCertificateInventory;
import org.bolabaden.outrider.features.fleet.certificates.NodeCertificateInventoryJson;
import org.bolabaden.outrider.features.outputs.proxyfiles.StartedFiles;
import org.bolabaden.outrider.support.events.Event;
import org.bolabaden.outrider.support.files.DirectoryListing;
import org.bolabaden.outrider.support.process.FreePorts;
import org.bolabaden.outrider.support.process.SocketOwners;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What is on the disk: the state directory, and the proxies' files. */
@Tag("slow")
class KeptCertificatesTest {
    private static CertificateWithKey shop;

    @TempDir
    Path directory;

    private final int port = FreePorts.next();
    private final List<Event> events = new ArrayList<>();

    @BeforeAll
    static void issue(@TempDir Path place) throws Exception {
        shop = new TestAuthority(place).issue("shop.example.org").keyed();
    }

    private CertificateStore start(Path... delivered) {
        return new CertificateStore(directory.resolve("state"), List.of(delivered), events::add, Instant.now());
    }

    private Path rendered() {
        return directory.resolve("outrider.yaml");
    }

    private static boolean mayRead(Path file, int user, int group) throws Exception {
        return new ProcessBuilder(
                                "setpriv",
                                "--reuid=" + user,
                                "--regid=" + group,
                                "--clear-groups",
                                "cat",
                                file.toString())
                        .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                        .redirectError(ProcessBuilder.Redirect.DISCARD)
                        .start()
                        .waitFor()
                == 0;
    }

    private static String mode(Path file) throws IOException {
        return PosixFilePermissions.toString(Files.getPosixFilePermissions(file));
    }

    @Test
    void aRestartFindsTheCertificateAndSkipsADamagedFile() throws IOException {
        start().take(shop, Instant.now());
        Path held = directory.resolve("state/certificates/held");
        Files.writeString(
                held.resolve("for-other.pem"), PemBundleCodec.write(shop).substring(0, 300));

        assertThat(start().all()).containsExactly(shop);
        assertThat(events).extracting(Event::name).containsExactly("certificate_taken", "state_unreadable");
        assertThat(mode(held)).isEqualTo("rwx------");
    }

    @Test
    void aLostStateDirectoryIsRestoredFromEitherProxy() throws IOException {
        Path traefik = CertificatePaths.traefikFileBeside(rendered());
        Path haproxy = directory.resolve("haproxy");
        StartedFiles.WRITER.keepForTraefik(rendered(), PemBundleCodec.forProxies(List.of(shop)), port);
        StartedFiles.WRITER.keepForHaproxy(haproxy, PemBundleCodec.forProxies(List.of(shop)));

        for (Path delivered : List.of(traefik, haproxy)) {
            DirectoryListing.delete(directory.resolve("state"));
            assertThat(start(delivered).all()).containsExactly(shop);
            assertThat(start().all()).containsExactly(shop);
        }
    }

    @Test
    void aCertificateWhoseFileWasEmptiedIsRestoredFromTheProxy() throws IOException {
        Path traefik = CertificatePaths.traefikFileBeside(rendered());
        start().take(shop, Instant.now());
        StartedFiles.WRITER.keepForTraefik(rendered(), PemBundleCodec.forProxies(List.of(shop)), port);
        Files.writeString(
                directory
                        .resolve("state/certificates/held")
                        .resolve(PemBundleCodec.fileName(shop.metadata().names())),
                "");

        assertThat(start(traefik).all()).containsExactly(shop);
        assertThat(start().all()).containsExactly(shop);
    }

    @ParameterizedTest
    @CsvSource({"755, rw-------", "700, rw-------", "750, rw-r-----", "2755, rw-r-----"})
    void theProxysDirectorySaysWhetherItsGroupReadsTheKeys(String octal, String expected) throws IOException {
        Path file = CertificatePaths.traefikFileBeside(rendered());
        Files.setAttribute(directory, "unix:mode", Integer.parseInt(octal, 8));

        StartedFiles.WRITER.keepForTraefik(rendered(), PemBundleCodec.forProxies(List.of(shop)), port);

        assertThat(mode(file)).isEqualTo(expected);
    }

    @ParameterizedTest
    @ValueSource(strings = {"755", "1775", "2775"})
    void theGroupThatAloneReadsTheRoutersReadsTheKeysToo(String directoryMode) throws Exception {
        Fleet.requireRoot();
        int traefik = 4711;
        Files.setAttribute(directory, "unix:mode", Integer.parseInt(directoryMode, 8));
        Files.setAttribute(Files.createFile(rendered()), "unix:gid", traefik);
        Files.setAttribute(rendered(), "unix:mode", 0640);

        StartedFiles.WRITER.keepForTraefik(rendered(), PemBundleCodec.forProxies(List.of(shop)), port);

        Path keys = CertificatePaths.traefikFileBeside(rendered());
        assertThat(mayRead(keys, traefik, traefik)).as("Traefik reads").isTrue();
        assertThat(mayRead(keys, 65534, 65534)).as("another user reads").isFalse();
    }

    @ParameterizedTest
    @ValueSource(strings = {"644", "600"})
    void routersThatAllOrOnlyTheirOwnerMayReadOpenTheKeysToNoGroup(String routersMode) throws IOException {
        Files.setAttribute(directory, "unix:mode", 0755);
        Files.setAttribute(Files.createFile(rendered()), "unix:mode", Integer.parseInt(routersMode, 8));

        StartedFiles.WRITER.keepForTraefik(rendered(), PemBundleCodec.forProxies(List.of(shop)), port);

        assertThat(mode(CertificatePaths.traefikFileBeside(rendered()))).isEqualTo("rw-------");
    }

    @Test
    void aTraefikOfAnotherUserGetsNoFileThatItCannotRead() throws Exception {
        Fleet.requireRoot();
        Path file = CertificatePaths.traefikFileBeside(rendered());
        Process listener = new ProcessBuilder(
                        "setpriv",
                        "--reuid=65534",
                        "openssl",
                        "s_server",
                        "-nocert",
                        "-quiet",
                        "-accept",
                        "127.0.0.1:" + port)
                .start();
        try {
            await().until(() -> SocketOwners.read(port).isListening());

            assertThatThrownBy(() -> StartedFiles.WRITER.keepForTraefik(
                            rendered(), PemBundleCodec.forProxies(List.of(shop)), port))
                    .hasMessageContaining("runs as user 65534");
            assertThat(file).doesNotExist();

            Files.setAttribute(directory, "unix:mode", 02750);
            StartedFiles.WRITER.keepForTraefik(rendered(), PemBundleCodec.forProxies(List.of(shop)), port);
            assertThat(file).exists();
        } finally {
            listener.destroyForcibly();
        }
    }

    @Test
    void neitherTextNorReportShowsTheKey() {
        NodeCertificateInventory report = new NodeCertificateInventory(List.of(shop.metadata()), "{\"ordering\":true}");
        ObjectNode json = NodeCertificateInventoryJson.write(report);

        assertThat(shop + " " + json)
                .doesNotContain(shop.keyPem().lines().skip(1).findFirst().orElseThrow());
        assertThatCode(() -> assertThat(NodeCertificateInventoryJson.read(new ObjectMapper().readTree(json.toString())))
                        .contains(report))
                .doesNotThrowAnyException();
    }
}
