package org.bolabaden.outrider.report.frontdoor;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the proxy's last handshake result for each name, and decides which name to test next. It is not thread-safe.
 *
 * <p>While all is well, one name is tested every ten seconds, in turn. If its certificate has changed, all other names
 * are tested at once. A name that is new or in doubt is tested again after 1, 4 and 16 seconds, and then twice a minute
 * while it lacks a valid certificate that it had or could have.
 */
final class EdgeLooks {
    private static final long IN_TURN = Duration.ofSeconds(10).toNanos();
    private static final long FIRST_PAUSE = Duration.ofSeconds(1).toNanos();
    private static final long LONGEST_PAUSE = Duration.ofSeconds(30).toNanos();
    private static final int GROWTH = 4;

    private final Function<String, EdgeAnswer> edge;
    private final Map<String, Look> looks = new HashMap<>();

    /**
     * The last TLS handshake with the proxy for one host name: its result, its time, and the pause before the next one
     * if the result is still likely to change.
     */
    private record Look(EdgeAnswer answer, long at, long pause) {}

    EdgeLooks(Function<String, EdgeAnswer> edge) {
        this.edge = edge;
    }

    /**
     * Makes a TLS handshake with the proxy for each host name that is due for one, and returns the latest results for
     * all names.
     *
     * @param doubted the names whose last result is likely to change
     * @param now the current {@link System#nanoTime}
     */
    Map<String, EdgeAnswer> look(Set<String> names, Predicate<String> doubted, long now) {
        looks.keySet().retainAll(names);
        Set<String> due = new LinkedHashSet<>(inTurn(now).stream().toList());
        names.stream().filter(name -> isDue(name, doubted, now)).forEach(due::add);
        Deque<String> open = new ArrayDeque<>(due);
        boolean silent = false;
        while (!open.isEmpty()) {
            String name = open.remove();
            Look before = looks.get(name);
            // Once the proxy is known to be down, its remaining names are not tested.
            EdgeAnswer answer = silent ? new EdgeAnswer.Silent() : edge.apply(name);
            silent = answer instanceof EdgeAnswer.Silent && (silent || isDown(name));
            if (before != null && !(answer instanceof EdgeAnswer.Silent) && !answer.equals(before.answer())) {
                names.stream().filter(due::add).forEach(open::add);
            }
            note(name, before, answer, now);
        }
        Map<String, EdgeAnswer> answers = new HashMap<>();
        looks.forEach((name, look) -> answers.put(name, look.answer()));
        return answers;
    }

    /**
     * After a TLS handshake got no answer, tries a second host name to learn whether the proxy itself is down. The
     * first may be passed through to a backend that is down.
     */
    private boolean isDown(String silent) {
        return looks.keySet().stream()
                .filter(other -> !other.equals(silent))
                .findFirst()
                .filter(other -> edge.apply(other) instanceof EdgeAnswer.Silent)
                .isPresent();
    }

    /**
     * Records a result. Silence keeps the previous result, because a proxy that restarts has the same certificate
     * afterwards.
     */
    private void note(String name, @Nullable Look before, EdgeAnswer answer, long now) {
        if (before == null || !(answer instanceof EdgeAnswer.Silent || answer.equals(before.answer()))) {
            looks.put(name, new Look(answer, now, FIRST_PAUSE));
        } else {
            looks.put(name, new Look(before.answer(), now, Math.min(before.pause() * GROWTH, LONGEST_PAUSE)));
        }
    }

    /**
     * Resets the backoff between TLS handshakes after the proxy was given new certificates, so that host names with a
     * missing or outdated certificate are tested again soon.
     */
    void hurry(long now) {
        looks.replaceAll((name, look) -> new Look(look.answer(), now, FIRST_PAUSE));
    }

    private boolean isDue(String name, Predicate<String> doubted, long now) {
        Look last = looks.get(name);
        return last == null || (now - last.at() >= last.pause() && doubted.test(name));
    }

    private Optional<String> inTurn(long now) {
        boolean rested = looks.values().stream().allMatch(look -> now - look.at() >= IN_TURN);
        boolean overdue = looks.values().stream().anyMatch(look -> now - look.at() >= IN_TURN * (looks.size() + 1));
        return looks.entrySet().stream()
                .filter(any -> rested || overdue)
                .min(Comparator.comparingLong(entry -> entry.getValue().at() - now))
                .map(Map.Entry::getKey);
    }
}
