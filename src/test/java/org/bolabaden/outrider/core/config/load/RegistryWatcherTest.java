package org.bolabaden.outrider.core.config.load;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import org.bolabaden.outrider.core.config.Registry;
import org.bolabaden.outrider.core.config.values.ServiceName;
import org.bolabaden.outrider.core.config.yaml.ConfigurationException;
import org.bolabaden.outrider.support.events.Event;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class RegistryWatcherTest {
    @TempDir
    Path root;

    private final AtomicReference<Registry> loaded = new AtomicReference<>(Registry.EMPTY);
    private final AtomicReference<Event> told = new AtomicReference<>();
    private final AtomicInteger loads = new AtomicInteger();
    private Path configuration;
    private ConfigurationDirectory directory;

    @AutoClose
    private RegistryWatcher watcher;

    @BeforeEach
    void aRegistryIsLoadedAndWatched() throws Exception {
        configuration = root.resolve("configuration");
        write(configuration, "a");
        directory = new ConfigurationDirectory(configuration, java.util.Map.of());
        watcher = new RegistryWatcher(
                directory::watched,
                () -> false,
                () -> false,
                this::load,
                () -> RegistryWatcher.SettleTime.PLAIN,
                told::set);
        load();
        watcher.start();
        await().until(() -> loads.get() == 2);
    }

    @Test
    void aFileWrittenInPlaceIsLoaded() throws Exception {
        write(configuration, "b");

        awaitService("b");
    }

    @Test
    void aFileRenamedOverIsLoaded() throws Exception {
        Path fresh = configuration.resolve(".services.yaml.tmp");
        Files.writeString(fresh, text("b"));
        Files.move(fresh, configuration.resolve("services.yaml"), StandardCopyOption.ATOMIC_MOVE);

        awaitService("b");
    }

    @Test
    void aLinkThatPointsElsewhereIsLoaded() throws Exception {
        Path file = configuration.resolve("services.yaml");
        Files.writeString(root.resolve("one.yaml"), text("b"));
        Files.writeString(root.resolve("two.yaml"), text("c"));
        Files.delete(file);
        Files.createSymbolicLink(file, root.resolve("one.yaml"));
        awaitService("b");

        Path swapped = root.resolve("swapped");
        Files.createSymbolicLink(swapped, root.resolve("two.yaml"));
        Files.move(swapped, file, StandardCopyOption.ATOMIC_MOVE);

        awaitService("c");
    }

    @Test
    void aReplacedDirectoryIsLoaded() throws Exception {
        write(root.resolve("fresh"), "b");
        Files.move(configuration, root.resolve("old"));
        Files.move(root.resolve("fresh"), configuration);

        awaitService("b");
    }

    @Test
    void aNewFileThatAnIncludeMatchesIsLoadedAndItsEndToo() throws Exception {
        Path included = configuration.resolve("services.d/b.yaml");
        Files.createDirectories(included.getParent());
        Files.writeString(included, text("b"));
        awaitService("b");

        Files.writeString(included, text("c"));
        awaitService("c");

        Files.delete(included);
        await().untilAsserted(() -> assertThat(loaded.get().services()).hasSize(1));
    }

    @Test
    void manyWritesAtOnceAreOneLoadOrTwo() throws Exception {
        int before = loads.get();
        for (int i = 0; i < 50; i++) {
            write(configuration, "b" + i);
        }

        awaitService("b49");
        assertThat(loads.get() - before).isLessThanOrEqualTo(3);
    }

    @Test
    void aListenerThatThrowsIsToldAndWatchingGoesOn() throws Exception {
        Error failure = new OutOfMemoryError("listener");
        AtomicInteger calls = new AtomicInteger();
        try (RegistryWatcher second = new RegistryWatcher(
                directory::watched,
                () -> false,
                () -> false,
                () -> {
                    if (calls.incrementAndGet() == 1) {
                        throw failure;
                    }
                },
                () -> RegistryWatcher.SettleTime.PLAIN,
                told::set)) {
            second.start();
            for (int i = 0; calls.get() < 2; i++) {
                int round = i;
                write(configuration, "b" + i);
                await().until(() -> calls.get() > Math.min(round, 1));
            }
        }
        assertThat(told.get().reason().orElseThrow())
                .startsWith("OutOfMemoryError at " + getClass().getName())
                .doesNotContain(failure.getMessage());
    }

    @Test
    void whatATransferWritesIsNotLoadedBeforeItIsStill() throws Exception {
        watcher.close();
        AtomicInteger seen = new AtomicInteger();
        RegistryWatcher.SettleTime timeout =
                new RegistryWatcher.SettleTime(Duration.ofMillis(600), Duration.ofSeconds(30), Duration.ofSeconds(3));
        try (RegistryWatcher patient = new RegistryWatcher(
                directory::watched, () -> false, () -> false, seen::incrementAndGet, () -> timeout, told::set)) {
            patient.start();
            await().until(() -> seen.get() == 1);
            for (int i = 0; i < 8; i++) {
                write(configuration, "b" + i);
                Thread.sleep(200);
            }
            assertThat(seen).hasValue(1);
            await().until(() -> seen.get() == 2);

            Path file = configuration.resolve("services.yaml");
            Files.delete(file);
            Thread.sleep(1_500);
            assertThat(seen).as("a file that vanished may come back").hasValue(2);
            write(configuration, "c");
            await().until(() -> seen.get() == 3);
        }
    }

    @Test
    void aFileThatATransferTakesAwayBeforeTheFirstLookMayComeBackToo() throws Exception {
        watcher.close();
        List<Boolean> there = new CopyOnWriteArrayList<>();
        Path file = configuration.resolve("services.yaml");
        RegistryWatcher.SettleTime patient =
                new RegistryWatcher.SettleTime(Duration.ofMillis(100), Duration.ofSeconds(30), Duration.ofSeconds(30));
        watcher = new RegistryWatcher(
                directory::watched,
                () -> false,
                () -> false,
                () -> there.add(Files.exists(file)),
                () -> patient,
                told::set);

        watcher.start();
        Files.delete(file);
        await().during(Duration.ofSeconds(1)).until(there::isEmpty);
        write(configuration, "b");

        await().until(() -> !there.isEmpty());
        assertThat(there).containsOnly(true);
    }

    private void load() {
        try {
            loaded.set(directory.registry(directory.settings()));
        } catch (ConfigurationException seenAgainWhenMended) {
            // The last good one stays, as in the product.
        }
        loads.incrementAndGet();
    }

    private void awaitService(String name) {
        await().until(() -> loaded.get().service(new ServiceName(name)).isPresent());
    }

    private static void write(Path directory, String service) throws IOException {
        Files.createDirectories(directory);
        Files.writeString(directory.resolve("services.yaml"), "include: ['services.d/*.yaml']\n" + text(service));
    }

    private static String text(String service) {
        return "version: 1\nhttp: {" + service + ": {backends: [{host: node1, port: 80}]}}\n";
    }
}
