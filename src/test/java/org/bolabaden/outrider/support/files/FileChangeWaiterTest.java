package org.bolabaden.outrider.support.files;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Set;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FileChangeWaiterTest {
    private static final Duration LONG = Duration.ofMinutes(1);

    @TempDir
    Path directory;

    @AutoClose
    private final FileChangeWaiter events = FileChangeWaiter.open().orElseThrow();

    @Test
    void aFileThatAppearsEndsTheWait() throws Exception {
        events.follow(Set.of(directory.resolve("services.yaml")));

        Files.writeString(directory.resolve("services.yaml"), "version: 1");

        assertThat(waited(LONG)).isLessThan(LONG);
    }

    @Test
    void aNewEntryOfAFollowedDirectoryEndsTheWait() throws Exception {
        events.follow(Set.of(directory, directory.resolve("services.yaml")));

        Files.writeString(directory.resolve("more.yaml"), "version: 1");

        assertThat(waited(LONG)).isLessThan(LONG);
    }

    @Test
    void aLogBesideTheFileDoesNot() throws Exception {
        events.follow(Set.of(directory.resolve("services.yaml")));

        Files.writeString(directory.resolve("events.log"), "started");

        assertThat(waited(Duration.ofMillis(300))).isGreaterThanOrEqualTo(Duration.ofMillis(300));
    }

    private Duration waited(Duration longest) throws InterruptedException {
        long began = System.nanoTime();
        events.await(longest);
        return Duration.ofNanos(System.nanoTime() - began);
    }

    @Test
    void itHearsEveryWriteOnlyOfPlainPathsInDirectoriesThatExist(@TempDir Path local) throws Exception {
        Path plain = Files.createDirectory(local.toRealPath().resolve("plain"));
        Path linked = Files.createSymbolicLink(plain.resolveSibling("linked"), plain);
        try (FileChangeWaiter waiter = FileChangeWaiter.open().orElseThrow()) {
            waiter.follow(Set.of(plain, plain.resolve("services.yaml")));
            assertThat(waiter.hearsEveryWrite()).isTrue();

            waiter.follow(Set.of(plain, linked.resolve("services.yaml")));
            assertThat(waiter.hearsEveryWrite()).isFalse();

            waiter.follow(Set.of(plain, plain.resolve("missing/services.yaml")));
            assertThat(waiter.hearsEveryWrite()).isFalse();
        }
    }
}
