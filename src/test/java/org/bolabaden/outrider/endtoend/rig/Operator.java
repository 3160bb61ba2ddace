package org.bolabaden.outrider.endtoend.rig;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.bolabaden.outrider.blackbox.Pki;

/** Types commands on an installed node, also those that Outrider has printed. */
public record Operator(Fleet fleet, FleetNode node) {

    /** Types a command that must succeed, and returns its output. */
    public String types(String... words) {
        Pki.Programs.Ended ended = node.outrider().run(words);
        assertThat(ended.exit()).as(ended.text()).isZero();
        return ended.text();
    }

    /** Waits until the status quotes a command that begins so, and types it. */
    public void followsStatus(String beginning) {
        String status = reads("'outrider " + beginning);
        types(printed(status, "'outrider (" + beginning + "[^']*)'").split(" ", -1));
    }

    /** Waits until the causes in the status have those words, and returns them. */
    public String reads(String... words) {
        return await().atMost(Daemon.TIMEOUT)
                .pollInterval(Duration.ofMillis(500))
                .pollInSameThread()
                .until(
                        () -> Reports.overview(node).path("causes").toString(),
                        text -> Stream.of(words).allMatch(text::contains));
    }

    /** Runs a line of the shell on the host. */
    public String shell(String line) {
        return Commands.on(fleet, node.name(), List.of("env", "no_proxy=*", "sh", "-c", line))
                .text();
    }

    /** Returns the first group of the pattern, which the text must have. */
    public static String printed(String text, String pattern) {
        assertThat(text).containsPattern(pattern);
        return Pattern.compile(pattern)
                .matcher(text)
                .results()
                .findFirst()
                .orElseThrow()
                .group(1);
    }

    /** The redeployment's command waits in Outrider's container, while the test replaces the application. */
    public Pki.Programs.Ended redeploys(Runnable replacement, String... arguments) {
        String signal = "/var/lib/outrider/replace";
        Path asked = node.installed().pathOf("outrider", signal);
        String[] words = Stream.of(
                        Stream.of("redeploy"),
                        Stream.of(arguments),
                        Stream.of("--", "sh", "-c", "touch $0; while [ -e $0 ]; do sleep 0.1; done", signal))
                .flatMap(part -> part)
                .toArray(String[]::new);
        CompletableFuture<Pki.Programs.Ended> command =
                CompletableFuture.supplyAsync(() -> node.outrider().run(words), Thread::startVirtualThread);
        Reports.eventually(
                () -> assertThat(Files.exists(asked) || command.isDone()).isTrue());
        assertThat(command.isDone()).as(() -> command.join().text()).isFalse();
        replacement.run();
        asked.toFile().delete();
        return command.join();
    }
}
