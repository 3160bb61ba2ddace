package org.bolabaden.outrider.support.secret;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Modes are octal, as {@code chmod} takes them, from the path itself upwards; "-" is nothing there. */
class PathWritableByOtherUsersTest {
    private static final int TRUSTED = 7;

    @ParameterizedTest
    @CsvSource({
        "644 755 755, nobody",
        "666 755 755, everybody on this machine",
        "644 777 755, everybody on this machine",
        "644 755 777, everybody on this machine",
        "644 1777 755, nobody",
        "1777 755 755, everybody on this machine",
        "- 1777 755, everybody on this machine",
        "- 755 1777, nobody",
        "664 755 755, the group staff",
        "644 2775 755, the group staff"
    })
    void whoMayWriteItOrADirectoryAboveItMayExchangeIt(String modes, String who) {
        assertThat(writers(modes, "staff", 50)).isEqualTo(who);
    }

    @Test
    void rootsGroupOutridersGroupAndAUsersOwnAreNobodyElse() {
        assertThat(writers("664 775", "root", 0)).isEqualTo("nobody");
        assertThat(writers("664 775", "outrider", TRUSTED)).isEqualTo("nobody");
        assertThat(writers("664 775", "alice", 1000)).isEqualTo("nobody");
    }

    private static String writers(String modes, String group, int id) {
        List<Optional<FileOwnership>> way = Arrays.stream(modes.split(" ", -1))
                .map(mode -> mode.equals("-")
                        ? Optional.<FileOwnership>empty()
                        : Optional.of(
                                new FileOwnership(Path.of("/a/b"), "alice", group, id, Integer.parseInt(mode, 8))))
                .toList();
        List<FileOwnership> above =
                way.subList(1, way.size()).stream().flatMap(Optional::stream).toList();
        return PathWritableByOtherUsers.of(way.getFirst(), above, Set.of(TRUSTED))
                .map(PathWritableByOtherUsers::who)
                .orElse("nobody");
    }

    @Test
    void aSocketIsForEverybodyWhenItsDirectoriesLetHimPass() throws IOException {
        Path inner = Files.createDirectories(directory.resolve("run/haproxy"));
        Path socket = Files.createFile(inner.resolve("admin.sock"));
        for (String way : new String[] {"rwxr-xr-x", "rwxr-x---"}) {
            Files.setPosixFilePermissions(socket, PosixFilePermissions.fromString("rw-rw-rw-"));
            Files.setPosixFilePermissions(inner, PosixFilePermissions.fromString(way));
            Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwxr-xr-x"));

            assertThat(PathWritableByOtherUsers.isForEverybody(FileOwnership.of(socket), FileOwnership.above(socket)))
                    .isEqualTo(way.endsWith("x"));
        }
        Files.setPosixFilePermissions(inner, PosixFilePermissions.fromString("rwxr-xr-x"));
        Files.setPosixFilePermissions(socket, PosixFilePermissions.fromString("rw-rw----"));
        assertThat(PathWritableByOtherUsers.isForEverybody(FileOwnership.of(socket), FileOwnership.above(socket)))
                .isFalse();
    }

    @TempDir
    Path directory;
}
