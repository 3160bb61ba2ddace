package org.bolabaden.outrider.features.outputs.render.store;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.Templates;
import org.bolabaden.outrider.core.config.settings.NodeSettings.Template;
import org.bolabaden.outrider.support.events.Event;
import org.bolabaden.outrider.support.files.FileContent;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class OutputStateStoreTest {
    private static final Path OUTPUT = Path.of("/etc/haproxy/haproxy.cfg");

    @TempDir
    Path directory;

    private final List<Event> events = new ArrayList<>();

    private OutputStateStore store() {
        return new OutputStateStore(directory, events::add, () -> Instant.parse("2026-11-22T21:00:00Z"), () -> {});
    }

    private static OutputText rendered(String text, String structure) {
        Template template = Templates.of("in", OUTPUT);
        return new OutputText(template, text, FileContent.of(text).fingerprint(), structure);
    }

    @Test
    void whatIsSavedIsReadByTheNextProcess() {
        OutputText text = rendered("text", "structure");
        OutputStateStore store = store();
        OutputState state = store.keep(OutputState.NONE, text)
                .wrote(text, Instant.EPOCH)
                .aboutToWrite(rendered("next", "structure"))
                .live(Optional.of("mark"));
        store.save(OUTPUT, state);

        assertThat(store().state(OUTPUT)).isEqualTo(state);
        assertThat(store().history(OUTPUT))
                .singleElement()
                .satisfies(file -> assertThat(file)
                        .hasFileName("0001-2026-11-22T21-00-00Z.cfg")
                        .hasContent("text"));
        assertThat(events).isEmpty();
    }

    @Test
    void outputsOfTheSameNameAreKeptApart() {
        store().save(OUTPUT, OutputState.NONE.live(Optional.of("one")));

        assertThat(store().state(Path.of("/opt/haproxy.cfg"))).isEqualTo(OutputState.NONE);
    }

    @Test
    void aDamagedRecordIsToldAndTheHistoryStays() throws IOException {
        OutputStateStore store = store();
        store.save(OUTPUT, store.keep(OutputState.NONE, rendered("text", "structure")));
        Path home = store.history(OUTPUT).getFirst().getParent();
        Files.writeString(home.resolve("record.json"), "{half");

        OutputState state = store().state(OUTPUT);

        assertThat(state.known()).isFalse();
        assertThat(state.history())
                .extracting(OutputHistoryEntry::file)
                .containsExactly("0001-2026-11-22T21-00-00Z.cfg");
        assertThat(events).extracting(Event::name).containsExactly("state_unreadable");
        assertThat(store().keep(state, rendered("new", "structure")).history()).hasSize(2);
    }

    @Test
    void aDamagedHistoryFileIsNotTakenForTheLastGoodOne() throws IOException {
        OutputStateStore store = store();
        OutputState state = store.keep(OutputState.NONE, rendered("one", "first"));
        state = store.keep(state, rendered("two", "second"));
        store.save(OUTPUT, state);
        Files.writeString(store.history(OUTPUT).getFirst(), "tw");

        assertThat(store.newest(OUTPUT, state, OutputHistoryEntry::ours)
                        .orElseThrow()
                        .content()
                        .text())
                .isEqualTo("one");
    }

    @Test
    void ourNewestIsNotPushedOutByEditsOfOthers() {
        OutputStateStore store = store();
        OutputState state = store.keep(OutputState.NONE, rendered("ours", "structure"));
        for (int i = 0; i < 20; i++) {
            state = store.keep(state, OUTPUT, FileContent.of("edit " + i));
            state = store.keep(state, OUTPUT, FileContent.of("edit " + i));
        }

        assertThat(state.history()).hasSize(OutputHistory.MAX);
        assertThat(state.history().getFirst().ours()).isTrue();
        assertThat(state.history().getLast().file()).startsWith("0021-");
    }

    @Test
    void aRoundHasTheStoreAloneAndGoesOnWhereItCannot() throws IOException {
        boolean alone = store().withLock(() -> {
            try (FileChannel other = FileChannel.open(directory.resolve("lock"), StandardOpenOption.WRITE)) {
                return other.tryLock() == null;
            } catch (OverlappingFileLockException held) {
                return true;
            } catch (IOException unexpected) {
                return false;
            }
        });

        assertThat(alone).isTrue();
        Path file = Files.writeString(directory.resolve("file"), "");
        assertThat(new OutputStateStore(file, events::add, Instant::now, () -> {}).withLock(() -> "done"))
                .isEqualTo("done");
        assertThat(events).extracting(Event::name).containsExactly("state_not_written");
    }

    @Test
    void aFailedWriteIsRepeatedOnceTheDirectoryIsWritable() throws IOException {
        Path late = Files.writeString(directory.resolve("file"), "");
        OutputStateStore store = new OutputStateStore(late, events::add, Instant::now, () -> {});
        OutputState state = OutputState.NONE.live(Optional.of("mark"));
        store.withLock(() -> {
            store.save(OUTPUT, state);
            return "";
        });
        Files.delete(late);

        store.withLock(() -> "");
        store.withLock(() -> "");

        assertThat(new OutputStateStore(late, events::add, Instant::now, () -> {}).state(OUTPUT))
                .isEqualTo(state);
        assertThat(events).extracting(Event::name).containsExactly("state_not_written", "state_written");
    }

    @Test
    void whatACrashLeftOfAnyContentIsCleanedAwayByTheNext() throws IOException {
        OutputStateStore store = store();
        OutputState state = store.keep(OutputState.NONE, rendered("one", "structure"));
        Path left = Files.writeString(homeOf(state).resolve(".0009-x.cfg.outrider-123.new"), "half");

        store.keep(state, rendered("two", "other"));

        assertThat(left).doesNotExist();
    }

    private Path homeOf(OutputState state) throws IOException {
        try (Stream<Path> all = Files.walk(directory)) {
            return all.filter(file -> file.endsWith(state.history().getFirst().file()))
                    .findFirst()
                    .orElseThrow()
                    .getParent();
        }
    }
}
