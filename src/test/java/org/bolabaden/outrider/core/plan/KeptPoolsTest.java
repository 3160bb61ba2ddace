package org.bolabaden.outrider.core.plan;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.Backend;
import org.bolabaden.outrider.core.config.TestBackends;
import org.bolabaden.outrider.core.config.values.MaintenanceWindow.Mode;
import org.bolabaden.outrider.core.config.values.ServiceName;
import org.bolabaden.outrider.core.health.drain.DrainTarget;
import org.bolabaden.outrider.core.health.verdicts.BackendVerdict.Status;
import org.bolabaden.outrider.core.health.verdicts.HealthVerdictReason;
import org.bolabaden.outrider.support.observe.KeyedMemoizer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The planner keeps the plan of a pool whose inputs are unchanged. A plan from nothing decides what must come out. */
@Tag("untimed")
class KeptPoolsTest {
    private static final List<Backend> BACKENDS = Stream.of("site", "shop", "wiki")
            .flatMap(service -> Stream.of(
                    TestBackends.local(service, "here", 80),
                    TestBackends.peer(service, "near", 80),
                    TestBackends.peer(service, service.equals("wiki") ? "serviced" : "far", 80)))
            .toList();

    private final KeyedMemoizer<ServiceName, ServicePlanResult> kept = new KeyedMemoizer<>();

    @Test
    void keptPoolsChangeNoPlan() {
        for (long seed = 0; seed < 200; seed++) {
            Random random = new Random(seed);
            Map<Backend, BackendHealthForPlanning> known = new LinkedHashMap<>();
            BACKENDS.forEach(
                    backend -> known.put(backend, Situation.judged(Status.UP, HealthVerdictReason.FIRST_CHECK, 200)));
            Instant now = Situation.NOW.minusSeconds(120);
            PlanResult last = new Situation().decide();
            Optional<Backend> drained = Optional.empty();
            for (int step = 0; step < 40; step++) {
                Backend one = BACKENDS.get(random.nextInt(BACKENDS.size()));
                switch (random.nextInt(4)) {
                    case 0 -> known.put(one, snapshot(known.get(one), random, now));
                    case 1 -> drained = Optional.of(one).filter(_ -> random.nextBoolean());
                    default -> now = now.plusSeconds(random.nextInt(15));
                }
                Situation situation = settings(seed + step / 25).at(now).after(last);
                known.forEach(situation::with);
                drained.ifPresent(
                        backend -> situation.drained(new DrainTarget.OfNode(backend.node()), backend.local()));

                last = Planner.plan(1, situation.circumstances(), kept);

                assertThat(last).as("seed %d, step %d", seed, step).isEqualTo(situation.decide());
            }
        }
    }

    @Test
    void aVerdictHasOnlyItsOwnServicePlannedAgain() {
        Backend shop = TestBackends.peer("shop", "near", 80);
        Plan before = plan(new Situation().up(Situation.peer("near"), shop));

        Plan after = plan(new Situation().up(Situation.peer("near")).down(shop));

        ServiceName site = new ServiceName("site");
        assertThat(after.services().get(site)).isSameAs(before.services().get(site));
        assertThat(after.services().get(shop.id().service()).ready()).isEmpty();
    }

    private Plan plan(Situation situation) {
        return Planner.plan(1, situation.circumstances(), kept).plan();
    }

    private static Situation settings(long bits) {
        Situation situation = new Situation().nodeWindow("serviced", Mode.DRAIN);
        List<Runnable> choices = List.of(
                () -> situation.slowStart(Duration.ofSeconds(30)),
                () -> situation.panicBelow(50),
                () -> situation.dependsOn("shop", "site"),
                () -> situation.serviceWindow("shop", Mode.DRAIN),
                () -> situation.lowered(BACKENDS.get(1), 10 + (int) (bits % 3)));
        IntStream.range(0, choices.size())
                .filter(bit -> (bits >> bit & 1) == 1)
                .forEach(bit -> choices.get(bit).run());
        return situation;
    }

    private static BackendHealthForPlanning snapshot(BackendHealthForPlanning before, Random random, Instant now) {
        return new BackendHealthForPlanning(
                random.nextBoolean()
                        ? before.verdict()
                        : Situation.verdict(Status.values()[random.nextInt(Status.values().length)]),
                Optional.of(now).filter(_ -> random.nextBoolean()),
                List.of(200, 404, 502).get(random.nextInt(3)));
    }
}
