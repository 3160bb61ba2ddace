package org.bolabaden.outrider.endtoend.stories;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.atomic.AtomicReference;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.awaitility.core.ConditionTimeoutException;
import org.bolabaden.outrider.deployment.ManualPage;
import org.bolabaden.outrider.deployment.ManualSection;
import org.bolabaden.outrider.endtoend.rig.Daemon;
import org.bolabaden.outrider.endtoend.rig.ManualReader;
import org.bolabaden.outrider.endtoend.rig.TypedCommand;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Three installed nodes do what the manual says, and each command prints what the page shows. Traefik, HAProxy, Redis
 * and Outrider are real; Docker and the applications are stand-ins.
 *
 * <p>By default the README alone is followed. {@code -Doutrider.pages=all} follows all pages, in some minutes, and
 * {@code -Doutrider.pages=login,redis} the tasks named. {@code -Doutrider.update-docs=true} writes differing outputs
 * into the pages. Give a new command the output {@code ?} for that, and it is typed only once.
 */
class HowToPagesIT {
    private static final boolean UPDATE = Boolean.getBoolean("outrider.update-docs");
    private static final Duration TIMEOUT = UPDATE ? Duration.ofSeconds(12) : Daemon.TIMEOUT;
    private static final Duration SETTLING = Duration.ofSeconds(5);

    /**
     * Sections that are followed in order, on nodes of their own. {@code ADatabaseOnAnotherNode} follows those that
     * need a real Docker.
     */
    enum Task {
        README(ManualSection.FLEET),
        DEPLOY(
                ManualSection.COPIES,
                ManualSection.UPDATE,
                ManualSection.MAINTENANCE,
                ManualSection.REBOOT,
                ManualSection.LOCAL_SITE,
                ManualSection.MAINTENANCE_WINDOW),
        SECOND_COPY(ManualSection.SECOND_COPY),
        HEADER(ManualSection.COPIES_BY_HEADER),
        DATABASES(ManualSection.FIRST_DATABASE, ManualSection.SECOND_DATABASE),
        REDIS(ManualSection.REDIS, ManualSection.PRIMARY_EXPLAINED, ManualSection.MOVE_THE_PRIMARY),
        CERTIFICATES(ManualSection.OWN_CA, ManualSection.API_TLS),
        TROUBLESHOOTING(ManualSection.WRONG_LABEL),
        STOPPED(ManualSection.STOPPED_SITE),
        LOGIN(
                ManualSection.PASSWORD,
                ManualSection.LOGIN_SERVER,
                ManualSection.WRITTEN_LOGINS,
                ManualSection.MORE_LOGINS),
        CLOUDFLARE(ManualSection.CLOUDFLARE, ManualSection.TUNNEL_ADDRESS),
        ERROR_PAGES(ManualSection.REMOTE_DRAIN, ManualSection.ERROR_PAGES, ManualSection.ERROR_PAGE_SHOWN),
        SLEEP(ManualSection.SABLIER, ManualSection.SLEEP_AND_WAKING);

        private final List<ManualSection> sections;

        Task(ManualSection... sections) {
            this.sections = List.of(sections);
        }
    }

    static Stream<Task> tasks() {
        String wanted = System.getProperty("outrider.pages", "readme").toUpperCase(Locale.ROOT);
        return wanted.equals("ALL")
                ? Stream.of(Task.values())
                : Stream.of(wanted.split(",")).map(Task::valueOf);
    }

    @ParameterizedTest
    @MethodSource("tasks")
    void eachCommandPrintsWhatThePageShows(Task task, @TempDir Path directory) throws IOException {
        assertThat(task.sections)
                .flatMap(ManualSection::examples)
                .flatMap(example -> TypedCommand.of(example.text()))
                .isNotEmpty();
        String profiles = task == Task.REDIS ? "edge redis" : "edge";
        try (ManualReader reader = new ManualReader(directory, "--profiles=" + profiles)) {
            reader.fleet().start();
            reader.hosts()
                    .forEach(host -> await().atMost(Daemon.TIMEOUT)
                            .pollInterval(Duration.ofMillis(500))
                            .until(() -> host.node().outrider().run("peers").exit() == 0));
            for (ManualSection section : task.sections) {
                follow(reader, section);
            }
        }
    }

    private static void follow(ManualReader reader, ManualSection section) throws IOException {
        for (ManualPage.Example example : section.examples()) {
            reader.save(example.text());
            for (TypedCommand typed : TypedCommand.of(example.text())) {
                compare(section.page(), typed, outputOf(reader, typed));
            }
        }
    }

    /**
     * Types the command again until it prints what the page shows, since a change takes a moment to reach all nodes.
     */
    private static String outputOf(ManualReader reader, TypedCommand typed) {
        if (UPDATE && typed.shown().equals("?\n")) {
            await().pollDelay(SETTLING).until(() -> true);
            return reader.type(typed.machine(), typed.command());
        }
        AtomicReference<String> printed = new AtomicReference<>("");
        try {
            await().atMost(TIMEOUT)
                    .pollInSameThread()
                    .pollDelay(Duration.ZERO)
                    .pollInterval(Duration.ofMillis(700))
                    .until(() -> {
                        printed.set(reader.type(typed.machine(), typed.command()));
                        return typed.matches(printed.get());
                    });
        } catch (ConditionTimeoutException different) {
            // The caller shows the difference.
        }
        return printed.get();
    }

    private static void compare(Path page, TypedCommand typed, String printed) throws IOException {
        if (typed.matches(printed)) {
            return;
        }
        if (!UPDATE) {
            assertThat(typed.withOutput(printed)).as("%s", page).isEqualTo(typed.withOutput(typed.shown()));
        }
        Files.writeString(
                page,
                Files.readString(page)
                        .replaceFirst(
                                Pattern.quote(typed.withOutput(typed.shown())),
                                Matcher.quoteReplacement(typed.withOutput(printed))));
    }
}
