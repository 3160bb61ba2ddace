package org.bolabaden.outrider.blackbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import org.bolabaden.outrider.core.haproxy.HaproxyVersion;

/**
 * Compares what is not drawn: Redis with Sentinel, resolvers, tracking, and checks that only Outrider has.
 *
 * <p>Three HAProxies have the same hand-written file. One runs alone, one has an Outrider whose services.yaml lists the
 * servers, and one is followed by {@code --haproxy}. Whenever all have settled, each serves whatever the first serves.
 * The one exception is a kill beside HAProxy 2.6, for the servers of which the status has warned. And a file that
 * checks no role keeps its replica out without Outrider, so it follows no failover until a reload.
 *
 * <p>In each round Outrider starts, and is then killed or stopped. Servers die, fall sick and recover before and after
 * that. {@code -Doutrider.alone.rounds=10} runs more rounds, and {@code -Doutrider.alone.seed=7} others.
 */
public final class FixedKinds {
    private static final int ROUNDS = Integer.getInteger("outrider.alone.rounds", 2);
    private static final long SEED = Long.getLong("outrider.alone.seed", 1);
    // This is longer than the checks of either side need for a verdict.
    private static final Duration SETTLED = Duration.ofSeconds(2);

    // In these kinds, no check of HAProxy's can undo what Outrider has to set.
    private static final Set<String> BEYOND_CHECKS =
            Set.of("no-check", "weight-zero", "redis-no-check", "redis-rise-one", "redis-fast-check", "redis-tracking");

    // In these kinds, HAProxy alone gives the replica sessions while the primary lives.
    private static final Set<String> WITHOUT_ROLE =
            Set.of("redis-no-check", "redis-rise-one", "redis-fast-check", "redis-named-by-address");

    private FixedKinds() {}

    public static void compare(HaproxyVersion version, Path directory) throws Exception {
        try (ComparedServers servers = new ComparedServers(directory)) {
            servers.start();
            try (ComparedHaproxy alone = new ComparedHaproxy(version, servers.file("haproxy.cfg"));
                    ComparedHaproxy ours = new ComparedHaproxy(version, servers.file("haproxy.cfg"));
                    ComparedHaproxy followed = new ComparedHaproxy(version, servers.file("haproxy.cfg"));
                    Sidecar follower = new Sidecar(Files.createDirectory(directory.resolve("follower")));
                    Sidecar sidecar = new Sidecar(Files.createDirectory(directory.resolve("outrider")))) {
                sidecar.services(servers.file("services.yaml").replace("ITS_BIND_PORT", "" + ours.port("redis-role")))
                        .watcher("""
                        node: edge
                        haproxy: {socket: %s, master_socket: %s}
                        health_checks: {interval: 1s}
                        """.formatted(
                                        ours.process().socket(), ours.process().masterSocket()));
                follower.services(servers.file("entries.yaml")).watcher("health_checks: {interval: 1s}\n");
                Trial trial = new Trial(
                        version,
                        servers,
                        alone,
                        List.of(
                                new Side(ours, sidecar, List.of(), new HashSet<>()),
                                new Side(
                                        followed,
                                        follower,
                                        List.of("--haproxy", followed.process().socket()),
                                        new HashSet<>())),
                        new ArrayList<>());
                Random random = new Random(SEED * 31 + version.name().hashCode());
                for (int round = 0; round < ROUNDS; round++) {
                    trial.round(random, round % 2 == 0);
                }
                System.out.println(version + ", seed " + SEED + ": " + trial.story());
            }
        }
    }

    /** A HAProxy with an Outrider beside it. */
    private record Side(ComparedHaproxy ours, Sidecar sidecar, List<String> options, Set<String> excused) {
        /** Returns the services whose note in the status has these words. */
        private Set<String> noted(String words) {
            return sidecar.get("/api/v1/overview")
                    .json()
                    .path("causes")
                    .valueStream()
                    .filter(cause -> cause.path("why").asText().contains(words))
                    .map(cause -> cause.path("subject").asText())
                    .collect(Collectors.toSet());
        }

        private void assertNotes() {
            assertThat(noted("'balance: ")).containsExactly("weights");
            assertThat(noted("has the port")).doesNotContain("redis-role", "plain");
            assertThat(noted("has the port 6381, but redis-backup listens at " + ours.port("redis-backup")))
                    .containsExactly("redis-backup");
        }

        void excuseWhatTheStatusNames(HaproxyVersion version, List<String> story) {
            Set<String> allowed = version == HaproxyVersion.V2_6 ? BEYOND_CHECKS : Set.of();
            // The status is a second behind, so it has to stay the same for a while.
            await().atMost(Sidecar.TIMEOUT)
                    .pollInterval(Duration.ofMillis(300))
                    .during(Duration.ofSeconds(1))
                    .untilAsserted(() -> {
                        Set<String> named = noted("if Outrider were killed");
                        assertThat(named).isSubsetOf(allowed);
                        assertThat(excused.addAll(named)).isFalse();
                    });
            story.add("the status warns of " + excused);
        }
    }

    private record Trial(
            HaproxyVersion version,
            ComparedServers servers,
            ComparedHaproxy alone,
            List<Side> sides,
            List<String> story) {
        void round(Random random, boolean kill) throws Exception {
            servers.reviveRedis();
            for (Side side : sides) {
                side.sidecar().start(side.options().toArray(String[]::new));
                side.excused().clear();
            }
            compare("Outrider starts");
            await().atMost(Sidecar.TIMEOUT).untilAsserted(sides.getFirst()::assertNotes);
            if (random.nextBoolean()) {
                failOver();
                servers.reviveRedis();
            }
            compare(servers.changeApplications(random));
            if (kill || random.nextBoolean()) {
                reload();
            }
            for (Side side : sides) {
                if (kill) {
                    side.excuseWhatTheStatusNames(version, story);
                    side.sidecar().kill();
                } else {
                    assertThat(side.sidecar().stop()).isZero();
                }
            }
            story.add(kill ? "Outrider is killed" : "Outrider stops");
            sides.forEach(this::assertThatNoReplicaGetsWrites);
            story.add(servers.changeApplications(random));
            failOver();
            if (random.nextInt(4) == 0) {
                reload();
            }
        }

        private void assertThatNoReplicaGetsWrites(Side side) {
            Set<String> kinds = new HashSet<>(WITHOUT_ROLE);
            if (!servers.isFirstRedisPrimary()) {
                kinds.add("redis-backup");
            }
            await().alias("options " + side.options() + ", after " + story)
                    .atMost(Sidecar.TIMEOUT)
                    .pollInterval(Duration.ofMillis(700))
                    .during(SETTLED)
                    .untilAsserted(() -> {
                        Map<String, Set<String>> found = side.ours().answers();
                        assertThat(kinds).allMatch(kind -> found.get(kind).equals(Set.of(ComparedHaproxy.WRITTEN)));
                    });
            side.excused().addAll(kinds);
        }

        private void failOver() {
            servers.failOver();
            compare("failover");
        }

        private void reload() throws Exception {
            alone.reload();
            for (Side side : sides) {
                side.ours().reload();
                side.excused().clear();
            }
            compare("reload");
        }

        private void compare(String after) {
            story.add(after + " (compared)");
            sides.forEach(this::compare);
        }

        private void compare(Side side) {
            await().alias("seed " + SEED + ", options " + side.options() + ", after " + story)
                    .atMost(Sidecar.TIMEOUT)
                    .pollDelay(Duration.ZERO)
                    .pollInterval(Duration.ofMillis(700))
                    .during(SETTLED)
                    .untilAsserted(() -> assertNoWorse(side));
        }

        private void assertNoWorse(Side side) {
            Map<String, Set<String>> control = alone.answers();

            assertThat(control)
                    .as("HAProxy alone has settled")
                    .containsEntry("plain", servers.living())
                    .containsEntry("resolvers", servers.living())
                    .containsEntry("server-template", servers.living())
                    .containsEntry("redis-role", Set.of(ComparedHaproxy.WRITTEN));

            Map<String, Set<String>> found = side.ours().answers();
            Sidecar sidecar = side.sidecar();
            assertThat(control.keySet().stream()
                            .filter(kind -> !side.excused().contains(kind)
                                    && isWorse(sidecar, found.get(kind), control.get(kind)))
                            .map(kind -> kind + ": " + found.get(kind) + ", alone " + control.get(kind)))
                    .isEmpty();
            if (sidecar.isRunning()) {
                assertThat(found.keySet())
                        .as("Outrider is at work: %s", found)
                        .filteredOn(kind -> kind.startsWith("redis"))
                        .allMatch(kind -> found.get(kind).equals(Set.of(ComparedHaproxy.WRITTEN)));
            }
        }

        /** A running Outrider may choose among the applications. Without it, the very same ones must answer. */
        private boolean isWorse(Sidecar sidecar, Set<String> found, Set<String> control) {
            if (control.equals(Set.of(ComparedHaproxy.FAILED))) {
                return false;
            }
            boolean chosen = sidecar.isRunning()
                    && (servers.living().containsAll(found) || found.equals(Set.of(ComparedHaproxy.WRITTEN)));
            return !chosen && !found.equals(control);
        }
    }
}
