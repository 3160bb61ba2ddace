package org.bolabaden.outrider.features.distribution.replication;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bolabaden.outrider.features.distribution.replication.ReplicationNode.START;
import static org.bolabaden.outrider.features.distribution.replication.ReplicationNode.service;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A file of the registry is no more open at the peers than where the user has closed it. */
class ClosedFilesTest {
    private static final String INCLUDE = "services.d/api.yaml";

    private ReplicationNode alder;
    private ReplicationNode birch;

    @BeforeEach
    void twoNodesAndANewInclude(@TempDir Path directory) throws IOException {
        chmod(directory, "rwxr-xr-x");
        alder = new ReplicationNode(directory.resolve("alder"), START);
        birch = new ReplicationNode(directory.resolve("birch"), START);
        alder.append(INCLUDE, "http:\n" + service("api"));
    }

    private static void chmod(Path file, String mode) throws IOException {
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString(mode));
    }

    private static String mode(ReplicationNode node, String file) throws IOException {
        return PosixFilePermissions.toString(Files.getPosixFilePermissions(node.etc.resolve(file)));
    }

    private static void travel(ReplicationNode from, ReplicationNode to) throws IOException {
        from.note();
        from.replica().noteReaders(from.settings());
        to.pull(from);
    }

    @ParameterizedTest
    @CsvSource({
        "services.d/api.yaml, rw-------, rw-------",
        "services.d/api.yaml, rw-r-----, rw-r-----",
        "services.d/api.yaml, rw-rw-rw-, rw-r--r--",
        "services.d,          rwx------, rw-------",
        "services.d,          rwxr-x---, rw-r-----",
        ".,                   rwx------, rw-r-----"
    })
    void aNewFileArrivesAsClosedAsItOrItsDirectoryIs(String closed, String mode, String atPeer) throws IOException {
        chmod(alder.etc.resolve(closed), mode);

        travel(alder, birch);

        assertThat(mode(birch, INCLUDE)).isEqualTo(atPeer);
    }

    @Test
    void aLaterChmodTravelsAloneAndTheNodesComeToRest() throws IOException {
        travel(alder, birch);

        chmod(alder.etc.resolve("services.yaml"), "rw-------");
        travel(alder, birch);
        birch.replica().noteReaders(birch.settings());

        assertThat(mode(birch, "services.yaml")).isEqualTo("rw-------");
        assertThat(mode(birch, INCLUDE)).isEqualTo("rw-r--r--");
        assertThat(birch.text(true)).isEmpty();
        assertThat(birch.replica().current()).isEqualTo(alder.replica().current());
    }

    @Test
    void aPeersEditOpensNoFileAndTheConflictCopyIsClosedToo() throws IOException {
        birch.append("services.yaml", "  half: [\n");
        chmod(alder.etc.resolve("services.yaml"), "rw-------");
        travel(alder, birch);
        chmod(birch.etc.resolve("services.yaml"), "rw-r--r--");
        birch.append("services.yaml", service("shop"));
        travel(birch, alder);

        assertThat(alder.text(false)).contains("shop");
        assertThat(mode(alder, "services.yaml")).isEqualTo("rw-------");
        try (Stream<Path> files = Files.list(birch.etc)) {
            Path copy = files.filter(file -> file.toString().contains("sync-conflict"))
                    .findAny()
                    .orElseThrow();
            assertThat(mode(birch, copy.toString())).isEqualTo("rw-------");
        }
    }

    @Test
    void aNewFileFromAReleaseThatNamesNoReadersIsClosedToOtherUsers() throws IOException {
        alder.note();
        RegistryVersionBundle sent = RegistryVersionCodec.read(alder.replica().text());

        birch.accept(RegistryVersionCodec.write(
                new RegistryVersionBundle(sent.version(), sent.ancestry(), sent.source(), sent.contents(), Map.of())));
        birch.replica().finish(birch.settings());

        assertThat(mode(birch, INCLUDE)).isEqualTo("rw-r-----");
        assertThat(mode(birch, "services.yaml")).isEqualTo("rw-r--r--");
    }
}
