package org.bolabaden.outrider.core.report.overview;

import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.bolabaden.outrider.support.events.Cause;
import org.bolabaden.outrider.support.events.CauseKind;
import org.bolabaden.outrider.support.events.Condition;
import org.bolabaden.outrider.support.events.RequestPathStepFault;
import org.bolabaden.outrider.support.observe.NameListFormatter;

/**
 * Finds the services that go down again and again, and gives each one cause that lasts through its short recoveries.
 * The service is then not called well between two crashes, and the loop is one incident and one message. Immutable and
 * pure.
 */
public final class CrashLoops {

    /** The state in which no service has been down. */
    public static final CrashLoops NONE = new CrashLoops(Map.of());

    private static final int OUTAGES_OF_A_LOOP = 3;
    // A shorter recovery is only the moment between two causes of one outage.
    private static final Duration MIN_RECOVERY = Duration.ofMillis(500);
    private static final Duration MAX_RECOVERY = Duration.ofSeconds(30);
    // A loop is over when the service has stayed up for this much longer than it did between any two crashes.
    private static final Duration MARGIN = Duration.ofSeconds(10);

    private final Map<String, Outages> recent;

    /**
     * The outages of one service that followed each other closely.
     *
     * @param backSince empty while the service is down
     * @param last the cause of the latest outage
     */
    private record Outages(Instant began, int count, Duration maxRecovery, Optional<Instant> backSince, Cause last) {
        Outages down(Cause cause, Instant now) {
            Duration recovery = Duration.between(backSince.orElse(now), now);
            return new Outages(
                    began,
                    recovery.compareTo(MIN_RECOVERY) < 0 ? count : count + 1,
                    Collections.max(List.of(recovery, maxRecovery)),
                    Optional.empty(),
                    cause);
        }

        Outages back(Instant now) {
            return new Outages(began, count, maxRecovery, Optional.of(backSince.orElse(now)), last);
        }

        boolean isLoop() {
            return count >= OUTAGES_OF_A_LOOP;
        }

        boolean isOver(Instant now) {
            Duration needed =
                    isLoop() ? Collections.min(List.of(maxRecovery.plus(MARGIN), MAX_RECOVERY)) : MAX_RECOVERY;
            return Duration.between(backSince.orElse(now), now).abs().compareTo(needed) >= 0;
        }

        Cause cause(String service) {
            return Cause.ofService(
                            CauseKind.CRASH_LOOP, service, service + " keeps going down", last.why(), last.next())
                    .marked(last.marks())
                    .began(began);
        }
    }

    private CrashLoops(Map<String, Outages> recent) {
        this.recent = recent;
    }

    /**
     * Returns the state after an overview. Only an outage with a cause of the service's own counts, and not that of a
     * node or proxy.
     */
    public CrashLoops after(Overview overview, Instant now) {
        Map<String, Outages> next = new TreeMap<>();
        recent.forEach((service, outages) -> {
            if (!outages.isOver(now)
                    && overview.services().getOrDefault(service, Condition.PLANNED) != Condition.PLANNED) {
                next.put(service, outages.back(now));
            }
        });
        for (Cause cause : overview.causes().reversed()) {
            // The wait for a first certificate shows and hides as a new site's routers arrive.
            if (cause.subject().startsWith(RequestPathStepFault.AWAITED)) {
                continue;
            }
            cause.about()
                    .service()
                    .filter(cause.down()::contains)
                    .ifPresent(service -> next.merge(
                            service,
                            new Outages(now, 1, Duration.ZERO, Optional.empty(), cause),
                            (known, _) -> known.down(cause, now)));
        }
        return new CrashLoops(next);
    }

    /**
     * Returns the overview with the loops. Unless something else is down, its headline is the same during a crash and
     * after it.
     */
    public Overview addedTo(Overview overview) {
        List<Cause> loops = causes();
        if (loops.isEmpty()) {
            return overview;
        }
        List<String> names = loops.stream().map(Cause::subject).toList();
        Map<String, Condition> services = new LinkedHashMap<>(overview.services());
        names.forEach(name -> services.computeIfPresent(name, (_, condition) -> atBestTrouble(condition)));
        boolean otherOutage = overview.causes().stream()
                .anyMatch(cause -> cause.condition() == Condition.DOWN
                        && cause.about().service().filter(names::contains).isEmpty());
        return new Overview(
                atBestTrouble(overview.condition()),
                otherOutage
                        ? overview.headline()
                        : NameListFormatter.of(names) + (names.size() == 1 ? " keeps" : " keep") + " going down",
                Stream.concat(overview.causes().stream(), loops.stream())
                        .sorted(Comparator.comparing(Cause::condition))
                        .toList(),
                services,
                overview.nodes(),
                overview.unverified(),
                overview.pending(),
                overview.suppression(),
                overview.servedElsewhere());
    }

    private static Condition atBestTrouble(Condition condition) {
        return condition.isBad() ? condition : Condition.TROUBLE;
    }

    private List<Cause> causes() {
        return recent.entrySet().stream()
                .filter(entry -> entry.getValue().isLoop())
                .map(entry -> entry.getValue().cause(entry.getKey()))
                .toList();
    }
}
