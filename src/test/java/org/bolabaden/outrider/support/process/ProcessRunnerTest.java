package org.bolabaden.outrider.support.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.bolabaden.outrider.support.process.ProcessRunner.Result;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class ProcessRunnerTest {
    private static final Duration LIMIT = Duration.ofSeconds(60);

    @TempDir
    Path directory;

    @AutoClose
    private final ProcessRunner runner = new ProcessRunner();

    private CompletableFuture<Result> begin(String script) {
        return CompletableFuture.supplyAsync(() -> runner.run(List.of("sh", "-c", script), Map.of(), LIMIT));
    }

    @Test
    void closingEndsWhatRunsWithItsChildrenEvenIfTheyDoNotHear() throws Exception {
        Path pids = directory.resolve("pids");
        CompletableFuture<Result> deaf = begin("trap '' TERM; sleep 300 & echo $$ $! > " + pids + "; wait; wait");
        await().until(() -> Files.exists(pids) && Files.size(pids) > 0);

        runner.close();

        assertThat(deaf.get(5, TimeUnit.SECONDS)).isEqualTo(new Result.Stopped());
        for (String pid : Files.readString(pids).strip().split(" ", -1)) {
            await().until(() -> ProcessHandle.of(Long.parseLong(pid)).isEmpty());
        }
    }

    @Test
    void closingLeavesAScriptTheTimeToTidyUp() throws Exception {
        Path ready = directory.resolve("ready");
        Path tidied = directory.resolve("tidied");
        CompletableFuture<Result> tidy =
                begin("trap 'echo x > " + tidied + "; exit 1' TERM; sleep 300 & echo x > " + ready + "; wait");
        await().until(() -> Files.exists(ready));

        runner.close();

        assertThat(tidy.get(30, TimeUnit.SECONDS)).isEqualTo(new Result.Stopped());
        assertThat(tidied).exists();
    }

    @Test
    void aCommandThatIsJustBeingStartedDoesNotOutliveTheProgram() {
        // The fraction tells this sleep from those of other tests.
        String seconds = "300." + ProcessHandle.current().pid();
        String java = ProcessHandle.current().info().command().orElseThrow();
        String classPath = System.getProperty("java.class.path");
        try {
            Result program = runner.run(
                    List.of(java, StopsDuringAStart.class.getName(), "sleep", seconds),
                    Map.of("CLASSPATH", classPath),
                    LIMIT);

            assertThat(program)
                    .isInstanceOfSatisfying(
                            Result.Ended.class,
                            ended -> assertThat(ended.exit()).as(ended.output()).isZero());
            await().untilAsserted(
                            () -> assertThat(processesWithArgument(seconds)).isEmpty());
        } finally {
            processesWithArgument(seconds).forEach(ProcessHandle::destroyForcibly);
        }
    }

    private static List<ProcessHandle> processesWithArgument(String last) {
        return ProcessHandle.allProcesses()
                .filter(process -> process.info().commandLine().orElse("").endsWith(" " + last))
                .toList();
    }

    /** A program that runs its arguments as a command, and stops as soon as that command's process exists. */
    static final class StopsDuringAStart {
        private StopsDuringAStart() {}

        static void main(String[] command) {
            ProcessRunner runner = new ProcessRunner();
            // The first close is slow, because it loads classes.
            new ProcessRunner().close();
            Thread.ofPlatform().start(() -> runner.run(List.of(command), Map.of(), LIMIT));
            while (ProcessHandle.current().children().findAny().isEmpty()) {
                Thread.onSpinWait();
            }
            runner.close();
            Runtime.getRuntime().halt(0);
        }
    }

    @Test
    void afterwardsNothingIsBegun() {
        runner.close();

        assertThat(runner.run(List.of("touch", directory.resolve("a").toString()), Map.of(), LIMIT))
                .isEqualTo(new Result.Stopped());
        assertThat(directory).isEmptyDirectory();
    }
}
