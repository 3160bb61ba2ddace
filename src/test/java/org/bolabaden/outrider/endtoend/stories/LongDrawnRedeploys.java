package org.bolabaden.outrider.endtoend.stories;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import org.bolabaden.outrider.blackbox.Pki;
import org.bolabaden.outrider.core.haproxy.PatientSocket;
import org.bolabaden.outrider.endtoend.rig.ClientRequest;
import org.bolabaden.outrider.endtoend.rig.Commands;
import org.bolabaden.outrider.endtoend.rig.Connection;
import org.bolabaden.outrider.endtoend.rig.Fleet;
import org.bolabaden.outrider.endtoend.rig.FleetNode;
import org.bolabaden.outrider.endtoend.rig.HttpMessage;
import org.bolabaden.outrider.endtoend.rig.Operator;
import org.bolabaden.outrider.endtoend.rig.Reports;
import org.bolabaden.outrider.endtoend.rig.Sites;
import org.bolabaden.outrider.endtoend.rig.Source;
import org.bolabaden.outrider.released.ReleasedProgram;
import org.bolabaden.outrider.support.observe.GuardsOrWrites;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Redeploys of alder's only copy of the shop, each with a drawn load at both nodes and a drawn mishap. The clients count the
 * failures. {@code outrider.redeploys.seed} and {@code .rounds} choose others, and {@code .released} runs the last release.
 */
@GuardsOrWrites
class LongDrawnRedeploys {
    private static final String SHOP = "shop.example.org";
    private static final int PORT = 9302;
    private static final String STALL = " OUTPUT -o lo -p tcp --dport 443 -m owner --uid-owner 99 -j DROP";

    private enum Mishap {
        NONE,
        SLOW_ANSWERS,
        LATE_ERRORS,
        SHORT_STALL,
        LONG_STALL,
        IMPATIENT_CLIENTS,
        LATE_CONTAINER,
        OUTRIDER_RESTARTS,
        HAPROXY_RELOADS,
        HAPROXY_DIES
    }

    @TempDir
    Path directory;

    @AutoClose
    private Fleet fleet;

    private FleetNode alder;
    private final Queue<CompletableFuture<Integer>> statuses = new ConcurrentLinkedQueue<>();
    private volatile Mishap mishap = Mishap.NONE;
    private volatile boolean replaced;

    private void start() throws IOException {
        fleet = Fleet.installed(directory, 2);
        alder = fleet.node(1);
        if (Boolean.getBoolean("outrider.redeploys.released")) {
            fleet.nodes().forEach(node -> node.outrider().program(ReleasedProgram.command()));
        }
        alder.serve(PORT, (request, _) -> {
            boolean hit = replaced && request.path().equals("/held");
            pass(hit && (mishap == Mishap.SLOW_ANSWERS || mishap == Mishap.LATE_ERRORS) ? 6_000 : 0);
            return HttpMessage.answer(hit && mishap == Mishap.LATE_ERRORS ? 500 : 200, Map.of(), "");
        });
        runShop();
        fleet.start();
    }

    private void runShop() {
        alder.docker().runSite("shop", "traefik.http.services.shop.loadbalancer.server.port=" + PORT);
    }

    private void awaitServed() {
        fleet.nodes().forEach(node -> {
            fleet.client(Source.STRANGER).awaitStatus(200, node, Sites.url("shop"));
            Reports.eventually(() -> assertThat(node.outrider()
                            .json("/api/v1/services/" + SHOP)
                            .path("healthy")
                            .asInt())
                    .isOne());
        });
    }

    private static void pass(long millis) {
        LockSupport.parkNanos(Duration.ofMillis(millis).toNanos());
    }

    private void send(int requests, String path, Duration patience) {
        for (int number = 0; number < requests; number++) {
            FleetNode node = fleet.node(1 + number % 2);
            ClientRequest request = ClientRequest.of(Sites.url("shop") + path).by("POST");
            statuses.add(CompletableFuture.supplyAsync(() -> ask(node, request, patience), Thread::startVirtualThread));
            pass(20);
        }
    }

    private int ask(FleetNode node, ClientRequest request, Duration patience) {
        try (Connection connection = fleet.client(Source.STRANGER).connect(node.publicAddress(), request)) {
            return connection.waitingUpTo(patience).exchange(request).status();
        } catch (IOException failed) {
            return 0;
        }
    }

    private long failures() {
        return statuses.stream().filter(status -> status.join() != 200).count();
    }

    private Pki.Programs.Ended redeploy(String hold, Runnable whileAway) {
        awaitServed();
        statuses.clear();
        replaced = false;
        return new Operator(fleet, alder)
                .redeploys(
                        () -> {
                            alder.docker().remove("shop");
                            whileAway.run();
                            replaced = true;
                            runShop();
                        },
                        "--hold=" + hold,
                        SHOP);
    }

    @Test
    void theExitCodeIsZeroExactlyWhenNoClientHasFailed() throws IOException {
        start();
        Random random = new Random(Long.getLong("outrider.redeploys.seed", 1));
        List<Mishap> all = new ArrayList<>(List.of(Mishap.values()));
        Collections.shuffle(all, random);
        List<String> wrong = new ArrayList<>();
        for (int round = 0; round < Integer.getInteger("outrider.redeploys.rounds", all.size()); round++) {
            mishap = all.get(round % all.size());
            int requests = 1 + random.nextInt(80);
            long away = random.nextInt(2_000);
            Pki.Programs.Ended ended = redeploy(mishap == Mishap.LATE_CONTAINER ? "4s" : "20s", () -> {
                send(requests, "held", Duration.ofSeconds(mishap == Mishap.IMPATIENT_CLIENTS ? 1 : 20));
                pass(away);
                befall();
            });
            long failed = failures();
            iptables("-D");
            String line = "%s: %d of %d failed, exit code %d".formatted(mishap, failed, statuses.size(), ended.exit());
            System.out.println("redeploys: " + line);
            if ((failed == 0) != (ended.exit() == 0) || ended.text().matches("(?s).* of -\\d.*")) {
                wrong.add(line + "\n" + ended.text());
            }
        }
        assertThat(wrong).isEmpty();
    }

    private void befall() {
        switch (mishap) {
            case NONE, SLOW_ANSWERS, LATE_ERRORS -> {}
            case IMPATIENT_CLIENTS -> pass(1_000);
            case LATE_CONTAINER -> pass(6_000);
            case LONG_STALL -> iptables("-A");
            case SHORT_STALL -> {
                iptables("-A");
                Thread.startVirtualThread(() -> {
                    pass(8_000);
                    iptables("-D");
                });
            }
            case OUTRIDER_RESTARTS -> {
                alder.outrider().restart();
                send(100, "later", Duration.ofSeconds(20));
            }
            case HAPROXY_DIES -> {
                pass(1_000);
                alder.haproxy().kill();
                alder.haproxy().start();
            }
            case HAPROXY_RELOADS ->
                Reports.eventually(
                        () -> PatientSocket.ask(alder.haproxy().masterSocket().toString(), "reload"));
        }
    }

    /** As on a host that is short of processors, HAProxy gets no connection to Traefik. */
    private void iptables(String action) {
        Commands.on(fleet, alder.name(), List.of(("iptables " + action + STALL).split(" ")));
    }

    @Test
    void fiveHundredHeldRequestsAreServedWhileAllProcessorsAreBusy() throws IOException {
        start();
        List<Process> burners = new ArrayList<>();
        try {
            for (int number = 0; number < 4 * Runtime.getRuntime().availableProcessors(); number++) {
                burners.add(new ProcessBuilder("timeout", "300", "sh", "-c", "while :; do :; done").start());
            }
            Pki.Programs.Ended ended = redeploy("2m", () -> {
                send(500, "held", Duration.ofMinutes(2));
                Reports.eventually(() -> assertThat(
                                PatientSocket.ask(alder.haproxy().socket().toString(), "show table outrider:hop:hold"))
                        .contains("gpc0=500 "));
            });

            assertThat(statuses.stream().collect(Collectors.groupingBy(CompletableFuture::join, Collectors.counting())))
                    .as(() -> ended.text()
                            + alder.traefik().log()
                            + alder.haproxy().log())
                    .isEqualTo(Map.of(200, 500L));
            assertThat(ended.exit()).isZero();
        } finally {
            burners.forEach(Process::destroy);
        }
    }
}
