package org.bolabaden.outrider.damage;

import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** One change from its beginning until the set-up is whole again, and how it was judged. */
record Round(
        Way way, int number, String damage, Judgement judgement, List<Judgement.Violation> violations, Duration took) {
    static Round run(Way way, Rig rig, int number, Damage damage, Judgement.Bounds bounds) {
        damage.begin().run();
        long began = System.nanoTime();
        Judgement judgement = await().atMost(bounds.message().plus(Rig.TIMEOUT))
                .pollDelay(bounds.overview())
                .pollInterval(Duration.ofMillis(500))
                .pollInSameThread()
                .until(() -> judge(way, rig, damage, bounds, began), Judgement::isDecided);
        List<Judgement.Violation> violations = new ArrayList<>(judgement.violations());
        damage.undo().run();
        rig.awaitWhole()
                .ifPresent(wrong -> violations.add(new Judgement.Violation(Judgement.Rule.NOT_RECOVERED, wrong)));
        return new Round(
                way, number, damage.toString(), judgement, violations, Duration.ofNanos(System.nanoTime() - began));
    }

    /**
     * Outrider cannot tell a name that is misspelt in its only place from one that was renamed. A name that it still
     * lists is judged.
     */
    private static Judgement judge(Way way, Rig rig, Damage damage, Judgement.Bounds bounds, long began) {
        List<Timeline> clients = new ArrayList<>();
        List<Timeline> unasked = new ArrayList<>();
        rig.since(began).forEach((client, seen) -> {
            boolean gone = damage.unasks().test(client.asksFor())
                    && !seen.lastOverview().lists(client.service());
            (gone ? unasked : clients).add(seen);
        });
        return new Judgement(
                bounds,
                damage.toString(),
                began,
                System.nanoTime(),
                clients,
                unasked,
                rig.phone.firstAlertSince(began),
                way == Way.SEED);
    }

    boolean breaks(Judgement.Rule rule) {
        return violations.stream().anyMatch(violation -> violation.rule() == rule);
    }

    @Override
    public String toString() {
        return "%s:%d %s: %s in a round of %d s%s%s"
                .formatted(
                        way,
                        number,
                        damage,
                        judgement.effect(),
                        took.toSeconds(),
                        judgement
                                .alert()
                                .map(alert -> "; the phone had «%s» after %d s"
                                        .formatted(alert.value(), judgement.secondsUntil(alert)))
                                .orElse(""),
                        violations.stream()
                                .map(violation -> "\n    " + violation)
                                .collect(Collectors.joining()));
    }
}
