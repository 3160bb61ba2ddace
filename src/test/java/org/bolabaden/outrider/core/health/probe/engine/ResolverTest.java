package org.bolabaden.outrider.core.health.probe.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import org.bolabaden.outrider.core.config.Backend;
import org.bolabaden.outrider.core.config.OutboundAddressPolicy;
import org.bolabaden.outrider.core.health.probe.FailureReason;
import org.bolabaden.outrider.core.health.probe.ProbeResult;
import org.bolabaden.outrider.core.health.probe.TestingHttpServer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("slow")
class ResolverTest {
    private static final InetAddress FIRST = InetAddress.ofLiteral("127.0.0.1");
    private static final InetAddress SECOND = InetAddress.ofLiteral("127.0.0.2");

    private static final InetAddress PUBLIC = InetAddress.ofLiteral("192.0.2.1");
    private static final InetAddress OTHER = InetAddress.ofLiteral("192.0.2.2");

    private final Queue<Runnable> workers = new ArrayDeque<>();
    private final Queue<Runnable> patient = new ArrayDeque<>();
    private BlockingHostNameResolver names = name -> List.of(FIRST);
    private long now = 1_000;
    private final List<String> moves = new ArrayList<>();
    private final FileDescriptorShortage shortage = new FileDescriptorShortage();
    private final Resolver resolver = new Resolver(
            name -> names.resolve(name),
            shortage,
            workers::add,
            patient::add,
            Runnable::run,
            () -> now,
            (host, addresses) -> moves.add(host + " " + addresses));

    @Test
    void aNewNameIsLookedUpOnceHoweverManyAsk() {
        assertThat(find()).isInstanceOf(Resolver.Result.Pending.class);
        assertThat(find()).isInstanceOf(Resolver.Result.Pending.class);
        assertThat(workers).hasSize(1);
        work();
        assertThat(find()).isEqualTo(new Resolver.Result.Found(List.of(FIRST)));
        assertThat(workers).isEmpty();
    }

    @Test
    void thoseWhoWaitAreToldWhenItIsDone() {
        AtomicInteger told = new AtomicInteger();
        ((Resolver.Result.Pending) find()).lookup().whenDone(told::incrementAndGet);
        assertThat(told).hasValue(0);
        work();
        assertThat(told).hasValue(1);
    }

    @Test
    void anAddressIsRefreshedAfterTenSecondsWhileItIsStillUsed() {
        known();
        now += Duration.ofSeconds(11).toNanos();
        names = name -> List.of(SECOND);
        assertThat(find()).isEqualTo(new Resolver.Result.Found(List.of(FIRST)));
        work();
        assertThat(find()).isEqualTo(new Resolver.Result.Found(List.of(SECOND)));
    }

    @Test
    void anAddressWhoseCheckFailsIsLookedUpAgainAfterASecond() {
        names = name -> List.of(PUBLIC);
        known();
        resolver.refreshSoon("node1");
        find();
        assertThat(workers).isEmpty();
        now += Duration.ofSeconds(1).toNanos();
        names = name -> List.of(OTHER);
        find();
        work();
        assertThat(find()).isEqualTo(new Resolver.Result.Found(List.of(OTHER)));
        now += Duration.ofSeconds(2).toNanos();
        find();
        assertThat(workers).as("what was found since is trusted again").isEmpty();
    }

    @Test
    void aNameThatComesToLeadToForbiddenLoopbackIsLetGoAtOnce() {
        names = name -> List.of(PUBLIC);
        known();
        now += Duration.ofSeconds(11).toNanos();
        names = name -> {
            throw new UnknownHostException(OutboundAddressPolicy.LOOPBACK);
        };
        find();
        work();

        assertThat(moves).containsExactly("node1 []");
        assertThat(find()).isEqualTo(new Resolver.Result.Failed("loopback"));
    }

    @Test
    void aPrivateAddressIsLookedUpEachSecondForItMayBeAnotherContainersByThen() {
        InetAddress container = InetAddress.ofLiteral("172.18.0.5");
        names = name -> List.of(container);
        known();
        now += Duration.ofSeconds(1).toNanos();
        find();
        assertThat(workers).hasSize(1);
        names = name -> List.of(SECOND);
        work();
        assertThat(moves).containsExactly("node1 [/127.0.0.2]");
    }

    @Test
    void aThousandPrivateNamesAreLookedUpMoreSeldom() {
        names = name -> List.of(InetAddress.ofLiteral("172.18.0.5"));
        for (int i = 0; i < 1_000; i++) {
            resolver.find("app" + i, now);
            work();
        }
        now += Duration.ofSeconds(9).toNanos();
        resolver.find("app1", now);
        assertThat(workers).isEmpty();
        now += Duration.ofSeconds(1).toNanos();
        resolver.find("app1", now);
        assertThat(workers).hasSize(1);
    }

    @Test
    void aContainerThatMovedIsCheckedAtItsNewAddressAtOnce() throws Exception {
        AtomicInteger asked = new AtomicInteger();
        BlockingHostNameResolver moving = name -> List.of(asked.incrementAndGet() == 1 ? FIRST : SECOND);
        try (TestingHttpServer server = TestingHttpServer.answering(TestingHttpServer.status(200, ""));
                EngineFixture engine = EngineFixture.resolving(moving)) {
            Backends seldom = Backends.at("node1.example", server.port()).every(Duration.ofMinutes(10));
            Backend backend = seldom.build();
            engine.replace(backend);
            await().until(() -> !engine.results.of(backend).isEmpty());
            await().until(() -> {
                engine.check(seldom);
                return asked.get() > 1;
            });
            // The test triggers no more checks, and the next regular one is minutes away.
            await().until(() -> engine.results
                    .of(backend)
                    .getLast()
                    .address()
                    .orElseThrow()
                    .getAddress()
                    .equals(SECOND));
        }
    }

    @Test
    void aNameServerThatIsDownTakesNothingOutForFiveMinutes() {
        known();
        names = name -> {
            throw new UnknownHostException(name + ": Temporary failure in name resolution");
        };
        now += Duration.ofMinutes(4).toNanos();
        find();
        work();
        assertThat(find()).isEqualTo(new Resolver.Result.Found(List.of(FIRST)));
        now += Duration.ofMinutes(2).toNanos();
        find();
        work();
        assertThat(find()).isEqualTo(new Resolver.Result.Failed("failed"));
    }

    @Test
    void aNameThatNobodyCouldTellOfDoesNotWaitBeforeOthersAgain() {
        names = name -> {
            throw new UnknownHostException(name + ": Temporary failure in name resolution");
        };
        known();
        now += Duration.ofSeconds(1).toNanos();
        find();
        assertThat(workers).isEmpty();
        assertThat(patient).hasSize(1);
    }

    @Test
    void anAnswerThatWasNotAskedForChangesNothing() {
        known();
        names = name -> {
            shortage.seen(now);
            throw new UnknownHostException(name);
        };
        now += Duration.ofSeconds(11).toNanos();
        find();
        work();
        assertThat(find()).isEqualTo(new Resolver.Result.Found(List.of(FIRST)));
        now += Duration.ofMinutes(5).toNanos();
        find();
        work();
        assertThat(find()).isEqualTo(new Resolver.Result.Failed(Resolver.NOT_ASKED));
    }

    @ParameterizedTest
    @CsvSource({"192.0.2.1, 30", "172.18.0.5, 3"})
    void aNameThatIsLostForAWhileTakesNobodyOutWhoStillAnswers(String address, int seconds) {
        List<InetAddress> there = List.of(InetAddress.ofLiteral(address));
        names = name -> there;
        find();
        work();
        names = ResolverTest::denied;
        now += Duration.ofSeconds(10).toNanos();
        for (int second = 1; second < seconds; second++) {
            lookAgain("node1");
            assertThat(find()).as("second " + second).isEqualTo(new Resolver.Result.Found(there));
        }
        lookAgain("node1");
        lookAgain("node1");
        assertThat(find()).isEqualTo(new Resolver.Result.Failed("not_found"));
        now += Duration.ofSeconds(1).toNanos();
        assertThat(find()).isInstanceOf(Resolver.Result.Pending.class);
    }

    @Test
    void aLostNameIsGoneWithTheFirstCheckThatFails() {
        known();
        names = ResolverTest::denied;
        lookAgain("node1");
        resolver.refreshSoon("node1");
        assertThat(find()).isEqualTo(new Resolver.Result.Failed("not_found"));
    }

    @Test
    void aLostNameIsGoneWhenAnotherOneHasItsAddress() {
        known();
        names = ResolverTest::denied;
        lookAgain("node1");
        names = name -> List.of(FIRST);
        resolver.find("node2", now);
        work();
        assertThat(moves).containsExactly("node1 []");
        assertThat(find()).isEqualTo(new Resolver.Result.Failed("not_found"));
    }

    private static List<InetAddress> denied(String name) throws UnknownHostException {
        throw new UnknownHostException(name + ": Name or service not known");
    }

    private void lookAgain(String host) {
        now += Duration.ofSeconds(1).toNanos();
        resolver.find(host, now);
        work();
    }

    @Test
    void namesThatNobodyUsesAreForgotten() {
        known();
        resolver.retain(Set.of());
        assertThat(find()).isInstanceOf(Resolver.Result.Pending.class);
    }

    @Test
    void checksGoToTheResolvedAddress() throws Exception {
        try (TestingHttpServer server = TestingHttpServer.answering(TestingHttpServer.status(200, ""));
                EngineFixture engine = EngineFixture.resolving(name -> List.of(FIRST))) {
            ProbeResult result = engine.check(Backends.at("node1.example", server.port()));
            assertThat(result.passed()).isTrue();
            assertThat(result.timings().dns()).isPositive();
            assertThat(result.address().orElseThrow().getAddress()).isEqualTo(FIRST);
        }
    }

    @Test
    void aNameThatDoesNotExistIsAFailureOfItsOwn() throws Exception {
        try (EngineFixture engine = EngineFixture.start()) {
            ProbeResult result = engine.check(Backends.at("node1.example", 80));
            assertThat(result.failure()).map(FailureReason::toString).contains("dns:not_found");
            assertThat(result.address()).isEmpty();
        }
    }

    @Test
    void aSlowNameServerTimesOutItsBackendsAndDelaysNoAddress() throws Exception {
        CountDownLatch never = new CountDownLatch(1);
        BlockingHostNameResolver hanging = name -> {
            try {
                never.await();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
            return List.of(FIRST);
        };
        try (TestingHttpServer server = TestingHttpServer.answering(TestingHttpServer.status(200, ""));
                EngineFixture engine = EngineFixture.resolving(hanging)) {
            Duration often = Duration.ofMillis(50);
            Backend named = Backends.at("node1.example", server.port())
                    .every(often)
                    .timeout(often)
                    .build();
            Backend literal = Backends.at(server.port()).every(often).build();
            engine.replace(named, literal);
            await().until(() -> engine.results.of(named).size() >= 2
                    && engine.results.of(literal).size() >= 2);
            assertThat(engine.results.of(named))
                    .allMatch(
                            result -> result.failure().orElseThrow().toString().equals("dns:timeout"));
            assertThat(engine.results.of(literal)).allMatch(ProbeResult::passed);
            never.countDown();
        }
    }

    private void known() {
        find();
        work();
    }

    private Resolver.Result find() {
        return resolver.find("node1", now);
    }

    private void work() {
        (workers.isEmpty() ? patient : workers).remove().run();
    }
}
