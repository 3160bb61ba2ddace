package org.bolabaden.outrider.endtoend.stories;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.bolabaden.outrider.endtoend.rig.ContainerErrors;
import org.bolabaden.outrider.endtoend.rig.Daemon;
import org.bolabaden.outrider.endtoend.rig.DnsErrors;
import org.bolabaden.outrider.endtoend.rig.ErringOwner;
import org.bolabaden.outrider.endtoend.rig.LabelUserErrors;
import org.bolabaden.outrider.endtoend.rig.LaterErrors;
import org.bolabaden.outrider.endtoend.rig.SentinelErrors;
import org.bolabaden.outrider.endtoend.rig.UserError;
import org.bolabaden.outrider.endtoend.rig.UserErrorFleet;
import org.bolabaden.outrider.endtoend.rig.UserErrorTrial;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * Errors from public threads, one after the other on the same nodes. Its limit of time needs a machine that does
 * nothing else.
 */
class LongMistakes {
    private static final Duration LIMIT = Duration.ofSeconds(15);
    private static final Duration TIMEOUT = Duration.ofSeconds(45);
    private static final String SELECTION = "outrider.mistakes";

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path directory;

    private static Map<String, List<UserError>> groups() {
        Map<String, List<UserError>> groups = new LinkedHashMap<>();
        groups.put("labels", LabelUserErrors.all());
        groups.put("containers", ContainerErrors.all());
        groups.put("dns", DnsErrors.all());
        groups.put("sentinel", SentinelErrors.all());
        groups.put("afterwards", LaterErrors.all());
        return groups;
    }

    @Test
    @EnabledIfSystemProperty(named = SELECTION, matches = ".+")
    void theFirstCauseNamesEachErrorAndItsRemedyFixesIt() throws IOException {
        Map<String, List<UserError>> groups =
                selected(List.of(System.getProperty(SELECTION).split(",", -1)));
        assertThat(groups).as("the mistakes that -D%s selects", SELECTION).isNotEmpty();
        List<String> missed = new ArrayList<>();
        try (UserErrorFleet whole = new UserErrorFleet(directory)) {
            UserErrorTrial start = new UserErrorTrial(whole.fleet(), whole.trust(), Daemon.TIMEOUT);
            start.awaitServed(UserErrorFleet.SITE);
            groups.forEach((group, errors) -> {
                System.out.printf("%n%-20s %8s %8s%n", group, "named", "mended");
                List<String> misses = errors.stream()
                        .filter(one -> !passes(one, whole, start))
                        .map(UserError::name)
                        .toList();
                System.out.printf("%s: %d of %d%n", group, errors.size() - misses.size(), errors.size());
                missed.addAll(misses);
            });
        }
        assertThat(missed).isEmpty();
    }

    private static Map<String, List<UserError>> selected(List<String> words) {
        Map<String, List<UserError>> groups = groups();
        groups.replaceAll((group, errors) -> errors.stream()
                .filter(one -> Stream.of("all", group, one.name()).anyMatch(words::contains))
                .toList());
        groups.values().removeIf(List::isEmpty);
        return groups;
    }

    private static boolean passes(UserError error, UserErrorFleet whole, UserErrorTrial start) {
        start.awaitWell();
        try (ErringOwner owner = new ErringOwner(whole.fleet(), Optional.of(whole), error.name())) {
            UserErrorTrial.Outcome outcome =
                    new UserErrorTrial(whole.fleet(), whole.trust(), TIMEOUT).run(error, owner);
            boolean passed = outcome.mended().isPresent()
                    && (error.isUnseen() || outcome.named().orElseThrow().compareTo(LIMIT) <= 0);
            System.out.printf(
                    "%-20s %8s %8s  %-4s  %s%n%s",
                    error.name(),
                    seconds(outcome.named()),
                    seconds(outcome.mended()),
                    passed ? "" : "MISS",
                    error.thread(),
                    outcome.told().indent(4));
            return passed;
        }
    }

    private static String seconds(Optional<Duration> time) {
        return time.map(took -> String.format(Locale.ROOT, "%.1f s", took.toMillis() / 1000.0))
                .orElse("never");
    }
}
