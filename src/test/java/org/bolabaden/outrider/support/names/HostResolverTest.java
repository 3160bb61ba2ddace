package org.bolabaden.outrider.support.names;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.WorkerExecutor;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** What a sentinel calls by its address is known by the registry's name. */
class HostResolverTest {
    private static final Endpoint OURS = new Endpoint("node1", 6_379);
    private static final Endpoint NAMED = new Endpoint("10.8.0.1", 6_379);

    private final Vertx vertx = Vertx.vertx();
    private final Context loop = vertx.getOrCreateContext();
    private final WorkerExecutor workers = vertx.createSharedWorkerExecutor("test", 1);
    private final Map<String, String> zone = new ConcurrentHashMap<>(Map.of("node1", "10.8.0.1"));
    private final AtomicLong now = new AtomicLong();
    private final HostResolver names = new HostResolver(
            workers,
            host -> List.of(InetAddress.ofLiteral(
                    Optional.ofNullable(zone.get(host)).orElseThrow(() -> new UnknownHostException(host)))),
            now::get);

    @AfterEach
    void close() throws Exception {
        vertx.close().toCompletionStage().toCompletableFuture().get(10, TimeUnit.SECONDS);
    }

    private Endpoint canonical(Endpoint named) {
        return onLoop(() -> names.canonical(named, List.of(OURS, new Endpoint("10.8.0.2", 6_379))));
    }

    private <T> T onLoop(Callable<T> work) {
        CompletableFuture<T> done = new CompletableFuture<>();
        loop.runOnContext(ignored -> {
            try {
                done.complete(work.call());
            } catch (Exception failed) {
                done.completeExceptionally(failed);
            }
        });
        return done.join();
    }

    private void awaitCanonical(Endpoint expected) {
        Awaitility.await()
                .atMost(Duration.ofSeconds(5))
                .until(() -> canonical(NAMED).equals(expected));
    }

    @Test
    void anAddressThatANameStandsForIsThatName() {
        awaitCanonical(OURS);
    }

    @Test
    void anotherPortIsAnotherPlace() {
        awaitCanonical(OURS);

        Endpoint other = new Endpoint("10.8.0.1", 6_380);
        assertThat(canonical(other)).isEqualTo(other);
    }

    @Test
    void whatNobodyOfOursStandsForStaysWhatItIs() {
        Endpoint stranger = new Endpoint("192.0.2.1", 6_379);

        assertThat(canonical(stranger)).isEqualTo(stranger);
    }

    @Test
    void anAddressIsTheSameInEveryWayOfWritingIt() {
        Endpoint ours = new Endpoint("fd00::1", 6_379);

        assertThat(onLoop(() -> names.canonical(new Endpoint("fd00:0:0::1", 6_379), List.of(ours))))
                .isEqualTo(ours);
    }

    @Test
    void whatWasFoundStaysWhileTheNameServerIsAwayAndFollowsItWhenItSaysSomethingElse() {
        awaitCanonical(OURS);
        zone.clear();
        now.addAndGet(TimeUnit.MINUTES.toNanos(1));
        for (int i = 0; i < 20; i++) {
            assertThat(canonical(NAMED)).isEqualTo(OURS);
        }

        zone.put("node1", "10.8.0.9");

        // A request that is still under way has the old answer: time goes on until the next one.
        Awaitility.await().atMost(Duration.ofSeconds(5)).until(() -> {
            now.addAndGet(TimeUnit.MINUTES.toNanos(1));
            return canonical(NAMED).equals(NAMED);
        });
    }

    @Test
    void aSilentNameServerIsAskedOnceForANameAndHoldsUpNobodyElse() {
        CountDownLatch silent = new CountDownLatch(1);
        AtomicInteger asked = new AtomicInteger();
        HostResolver patient = new HostResolver(
                vertx.createSharedWorkerExecutor("patient", 2),
                host -> {
                    if (host.equals("silent")) {
                        asked.incrementAndGet();
                        silent.await();
                    }
                    return List.of(InetAddress.ofLiteral("10.8.0.1"));
                },
                now::get);
        List<Future<List<InetAddress>>> waiting =
                IntStream.range(0, 50).mapToObj(i -> patient.of("silent")).toList();
        Awaitility.await().until(() -> asked.get() > 0);

        assertThat(patient.of("node1").toCompletionStage().toCompletableFuture().join())
                .hasSize(1);
        assertThat(waiting).noneMatch(Future::isComplete);
        assertThat(asked).hasValue(1);

        silent.countDown();
        waiting.forEach(one -> one.toCompletionStage().toCompletableFuture().join());
    }

    @Test
    void whyANameWasNotFoundIsToldUntilItIsAskedForAgain() {
        for (int i = 0; i < 2; i++) {
            assertThatThrownBy(() -> names.of("nobody")
                            .toCompletionStage()
                            .toCompletableFuture()
                            .join())
                    .hasRootCauseInstanceOf(UnknownHostException.class)
                    .hasRootCauseMessage("nobody");
        }
    }

    @Test
    void theOwnNameAtALoopbackAddressIsTheMachinesPrivateAddressAndNoOther() {
        Map<String, String> hosts = Map.of("node1", "127.0.1.1", "node2", "10.8.0.2");
        HostResolver debian = new HostResolver(
                workers,
                host -> List.of(InetAddress.ofLiteral(hosts.get(host))),
                now::get,
                () -> Set.of(InetAddress.ofLiteral("127.0.0.1"), InetAddress.ofLiteral("10.8.0.1")));
        List<Endpoint> listed = List.of(OURS, new Endpoint("node2", 6_379));

        Awaitility.await().until(() -> debian.canonical(NAMED, listed).equals(OURS));

        assertThat(debian.canonical(OURS, List.of(NAMED))).isEqualTo(NAMED);
        assertThat(List.of(new Endpoint("10.8.0.3", 6_379), new Endpoint("10.8.0.1", 6_380)))
                .allMatch(other -> debian.canonical(other, listed).equals(other));
        assertThat(debian.canonical(NAMED, List.of(new Endpoint("127.0.0.1", 6_379))))
                .isEqualTo(NAMED);
    }
}
