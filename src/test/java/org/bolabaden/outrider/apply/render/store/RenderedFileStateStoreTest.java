package org.bolabaden.outrider.apply.render.store;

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
import org.bolabaden.outrider.config.registry.settings.NodeSettings.Template;
import org.bolabaden.outrider.support.files.FileContent;
import org.bolabaden.outrider.support.observe.Event;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RenderedFileStateStoreTest {
    private static final Path OUTPUT = Path.of("/etc/haproxy/haproxy.cfg");

    @TempDir
    Path directory;

    private final List<Event> events = new ArrayList<>();

    private RenderedFileStateStore store() {
        return new RenderedFileStateStore(directory, events::add, () -> Instant.parse("2026-11-22T21:00:00Z"));
    }

    private static RenderedConfigText rendered(String text, String structure) {
        Template template = new Template("in", OUTPUT, List.of(), List.of());
        return new RenderedConfigText(template, text, FileContent.of(text).fingerprint(), structure);
    }

    @Test
    void whatIsSavedIsReadByTheNextProcess() {
        RenderedConfigText text = rendered("text", "structure");
        RenderedFileStateStore store = store();
        RenderedFileState record = store.keep(RenderedFileState.NONE, text)
                .wrote(text, Instant.EPOCH)
                .aboutToWrite(rendered("next", "structure"))
                .live(Optional.of("mark"));
        store.save(OUTPUT, record);

        assertThat(store().record(OUTPUT)).isEqualTo(record);
        assertThat(store().history(OUTPUT))
                .singleElement()
                .satisfies(file -> assertThat(file)
                        .hasFileName("0001-2026-11-22T21-00-00Z.cfg")
                        .hasContent("text"));
        assertThat(events).isEmpty();
    }

    @Test
    void outputsOfTheSameNameAreKeptApart() {
        store().save(OUTPUT, RenderedFileState.NONE.live(Optional.of("one")));

        assertThat(store().record(Path.of("/opt/haproxy.cfg"))).isEqualTo(RenderedFileState.NONE);
    }

    @Test
    void aDamagedRecordIsToldAndTheHistoryStays() throws IOException {
        RenderedFileStateStore store = store();
        store.save(OUTPUT, store.keep(RenderedFileState.NONE, rendered("text", "structure")));
        Path home = store.history(OUTPUT).getFirst().getParent();
        Files.writeString(home.resolve("record.json"), "{half");

        RenderedFileState record = store().record(OUTPUT);

        assertThat(record.known()).isFalse();
        assertThat(record.history())
                .extracting(RenderedFileHistoryEntry::file)
                .containsExactly("0001-2026-11-22T21-00-00Z.cfg");
        assertThat(events).extracting(Event::name).containsExactly("state_unreadable");
        assertThat(store().keep(record, rendered("new", "structure")).history()).hasSize(2);
    }

    @Test
    void aDamagedHistoryFileIsNotTakenForTheLastGoodOne() throws IOException {
        RenderedFileStateStore store = store();
        RenderedFileState record = store.keep(RenderedFileState.NONE, rendered("one", "first"));
        record = store.keep(record, rendered("two", "second"));
        store.save(OUTPUT, record);
        Files.writeString(store.history(OUTPUT).getFirst(), "tw");

        assertThat(store.newest(OUTPUT, record, RenderedFileHistoryEntry::ours)
                        .orElseThrow()
                        .content()
                        .text())
                .isEqualTo("one");
    }

    @Test
    void ourNewestIsNotPushedOutByEditsOfOthers() {
        RenderedFileStateStore store = store();
        RenderedFileState record = store.keep(RenderedFileState.NONE, rendered("ours", "structure"));
        for (int i = 0; i < 20; i++) {
            record = store.keep(record, OUTPUT, FileContent.of("edit " + i));
            record = store.keep(record, OUTPUT, FileContent.of("edit " + i));
        }

        assertThat(record.history()).hasSize(RenderedFileHistory.MAX);
        assertThat(record.history().getFirst().ours()).isTrue();
        assertThat(record.history().getLast().file()).startsWith("0021-");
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
        assertThat(new RenderedFileStateStore(file, events::add, Instant::now).withLock(() -> "done"))
                .isEqualTo("done");
        assertThat(events).extracting(Event::name).containsExactly("state_not_written");
    }

    @Test
    void aFailedWriteIsRepeatedOnceTheDirectoryIsWritable() throws IOException {
        Path late = Files.writeString(directory.resolve("file"), "");
        RenderedFileStateStore store = new RenderedFileStateStore(late, events::add, Instant::now);
        RenderedFileState record = RenderedFileState.NONE.live(Optional.of("mark"));
        store.withLock(() -> {
            store.save(OUTPUT, record);
            return "";
        });
        Files.delete(late);

        store.withLock(() -> "");
        store.withLock(() -> "");

        assertThat(new RenderedFileStateStore(late, events::add, Instant::now).record(OUTPUT))
                .isEqualTo(record);
        assertThat(events).extracting(Event::name).containsExactly("state_not_written", "state_written");
    }

    @Test
    void whatACrashLeftOfAnyContentIsCleanedAwayByTheNext() throws IOException {
        RenderedFileStateStore store = store();
        RenderedFileState record = store.keep(RenderedFileState.NONE, rendered("one", "structure"));
        Path left = Files.writeString(homeOf(record).resolve(".0009-x.cfg.outrider-123.new"), "half");

        store.keep(record, rendered("two", "other"));

        assertThat(left).doesNotExist();
    }

    private Path homeOf(RenderedFileState record) throws IOException {
        try (Stream<Path> all = Files.walk(directory)) {
            return all.filter(file -> file.endsWith(record.history().getFirst().file()))
                    .findFirst()
                    .orElseThrow()
                    .getParent();
        }
    }
}
