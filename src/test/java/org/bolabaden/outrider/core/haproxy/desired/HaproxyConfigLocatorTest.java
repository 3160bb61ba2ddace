package org.bolabaden.outrider.core.haproxy.desired;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.bolabaden.outrider.core.haproxy.socket.WorkerInfo;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HaproxyConfigLocatorTest {
    private static final WorkerInfo OLD = new WorkerInfo(7, "3.2", 3_600);
    private static final WorkerInfo NEW = new WorkerInfo(8, "3.2", 0);

    @TempDir
    private Path directory;

    @Test
    void theWorkersArgumentsTellItsFilesInTheirOrder() throws IOException {
        Path first = written("b.cfg", "one");
        Path folder = Files.createDirectory(directory.resolve("more"));
        Files.writeString(folder.resolve("2.cfg"), "three");
        Files.writeString(folder.resolve("1.cfg"), "two");
        Files.writeString(folder.resolve("notes"), "none");
        started(
                8,
                "haproxy",
                "-W",
                "-S",
                "/run/master",
                "-f",
                first.toString(),
                "-p",
                "/run/pid",
                "-f",
                folder.toString());

        assertThat(files(Optional.empty(), List.of()).read(NEW).text()).isEqualTo("one\ntwo\nthree\n");
    }

    @Test
    void whatTheOperatorNamesGoesFirstAndOurOutputsLast() throws IOException {
        Path named = written("named.cfg", "named");
        Path output = written("output.cfg", "output");

        assertThat(files(Optional.of(named), List.of(output)).read(NEW).text()).isEqualTo("named\n");
        assertThat(files(Optional.empty(), List.of(output)).read(NEW))
                .isEqualTo(new HaproxyConfigLocator.Found("output\n", true, false));
        assertThat(files(Optional.of(directory.resolve("gone")), List.of()).read(NEW))
                .isEqualTo(HaproxyConfigLocator.Found.NOTHING);
    }

    @Test
    void handWrittenFilesThatTogetherWouldFillTheHeapAreNotRead() throws IOException {
        Path folder = Files.createDirectory(directory.resolve("more"));
        Files.writeString(folder.resolve("1.cfg"), "#".repeat(5 << 20));
        assertThat(files(Optional.of(folder), List.of()).read(NEW).text().length())
                .isGreaterThan(5 << 20);

        Files.writeString(folder.resolve("2.cfg"), "#".repeat(5 << 20));

        assertThat(files(Optional.of(folder), List.of()).read(NEW).text().length())
                .isZero();
    }

    @Test
    void filesPastTheLimitAreReportedUntilAWorkerHasSmallerOnes() throws IOException {
        HaproxyConfigLocator files = files(Optional.of(written("haproxy.cfg", "#".repeat(9 << 20))), List.of());
        files.ofUser(OLD);
        assertThat(files.tooLarge().orElseThrow().why()).contains("9,437,184 bytes", "8 MiB");

        written("haproxy.cfg", "#");
        files.ofUser(NEW);

        assertThat(files.tooLarge()).isEmpty();
    }

    @Test
    void aFileThatWasChangedSinceTheWorkerStartedIsNotWhatItRunsWith() throws IOException {
        Path file = written("haproxy.cfg", "text");

        assertThat(files(Optional.of(file), List.of()).read(OLD).changed()).isTrue();
        assertThat(files(Optional.of(file), List.of()).read(NEW).changed()).isFalse();
        assertThat(files(Optional.of(file), List.of(file)).read(OLD).changed())
                .as("we write weights into ours, and nobody reloads for them")
                .isFalse();
    }

    private HaproxyConfigLocator files(Optional<Path> named, List<Path> outputs) {
        return new HaproxyConfigLocator(named, outputs, new HaproxyCommandLineReader(directory.resolve("proc")));
    }

    private Path written(String name, String text) throws IOException {
        return Files.writeString(directory.resolve(name), text);
    }

    private void started(long pid, String... words) throws IOException {
        Path process = Files.createDirectories(directory.resolve("proc").resolve(Long.toString(pid)));
        Files.writeString(process.resolve("cmdline"), String.join("\0", words) + "\0");
        Files.writeString(process.resolve("status"), "Name:\thaproxy\nPPid:\t1\n");
    }
}
