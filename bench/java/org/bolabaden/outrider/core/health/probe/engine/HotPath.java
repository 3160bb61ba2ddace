package org.bolabaden.outrider.core.health.probe.engine;

import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import org.bolabaden.outrider.core.config.Backend;
import org.bolabaden.outrider.core.config.BackendTls;
import org.bolabaden.outrider.core.config.checks.HealthCheckDefinition;
import org.bolabaden.outrider.core.config.checks.HttpVersion;
import org.bolabaden.outrider.core.config.checks.HttpStatusRanges;
import org.bolabaden.outrider.core.config.values.BackendId;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.core.config.values.ServiceName;
import org.bolabaden.outrider.core.config.values.Weight;
import org.bolabaden.outrider.core.health.probe.ProbeResultDetails;
import org.bolabaden.outrider.core.health.probe.ProbeResult;
import org.bolabaden.outrider.core.health.probe.protocols.HttpProber;
import org.bolabaden.outrider.core.health.probe.protocols.NextProberAction;
import org.bolabaden.outrider.core.health.probe.protocols.Prober;
import org.bolabaden.outrider.core.health.verdicts.CheckInterval;
import org.bolabaden.outrider.core.health.verdicts.ReducedCheckFrequencyPolicy;
import org.bolabaden.outrider.core.health.verdicts.BusyBackendProber;
import org.bolabaden.outrider.core.health.verdicts.HealthTracker;
import org.bolabaden.outrider.core.health.verdicts.NobodyElsewhere;
import org.bolabaden.outrider.core.health.verdicts.RiseFallThresholds;
import org.bolabaden.outrider.support.names.Endpoint;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Level;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.Warmup;

/** What each check does besides system calls, with 5,000 backends on the schedule. */
@State(Scope.Thread)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.NANOSECONDS)
@Fork(1)
@Warmup(iterations = 3, time = 1)
@Measurement(iterations = 5, time = 1)
public class HotPath {
    private static final int BACKENDS = 5_000;
    private static final long INTERVAL = TimeUnit.SECONDS.toNanos(2);
    private static final String ANSWER =
            "HTTP/1.1 200 OK\r\nServer: nginx/1.22.1\r\nDate: Tue, 24 Nov 2026 10:00:00 GMT\r\n"
                    + "Content-Type: text/plain\r\nContent-Length: 2\r\nConnection: close\r\n\r\nok";

    private final ByteBuffer response = ByteBuffer.wrap(ANSWER.getBytes(StandardCharsets.US_ASCII));
    private final ByteBuffer scratch = ByteBuffer.allocateDirect(16_384);
    private final DueTimePriorityQueue<Entry> queue = new DueTimePriorityQueue<>();
    private final RandomGenerator random = RandomGenerator.of("L64X128MixRandom");
    private final Backend backend = backend(Optional.empty());
    private final Prober.Source plain = source(Optional.empty());
    private final Prober.Source expectingText = source(Optional.of("ok"));
    private HealthTracker tracker;
    private ProbeResult passed;

    private static final class Entry extends DueTimePriorityQueue.Entry {}

    private static Backend backend(Optional<String> body) {
        HealthCheckDefinition.Schedule schedule = new HealthCheckDefinition.Schedule(Duration.ofSeconds(2), Duration.ofMillis(500));
        HealthCheckDefinition check = new HealthCheckDefinition.Http(
                new HealthCheckDefinition.Common(schedule),
                new HealthCheckDefinition.Http.Request("GET", "/", Optional.empty(), Map.of()),
                HealthCheckDefinition.Http.Expectation.of(HttpStatusRanges.DEFAULT, body),
                Optional.empty(),
                HttpVersion.HTTP_1_1);
        Endpoint at = new Endpoint("127.0.0.1", 80);
        return new Backend(
                new BackendId(new ServiceName("site.example.org"), at),
                new NodeName("n2"),
                at,
                false,
                Weight.DEFAULT,
                Optional.empty(),
                BackendTls.DEFAULT,
                check);
    }

    private static Prober.Source source(Optional<String> body) {
        HealthCheckDefinition.Http check = (HealthCheckDefinition.Http) backend(body).check();
        return HttpProber.Source.of(check.request(), check.expect(), "http", "site.example.org", "outrider/bench");
    }

    @Setup(Level.Trial)
    public void fill() {
        IntStream.range(0, BACKENDS).forEach(i -> queue.schedule(new Entry(), random.nextLong(INTERVAL)));
        HealthTracker.Settings judgement = new HealthTracker.Settings(
                new RiseFallThresholds(3, 2),
                new CheckInterval(Duration.ofMillis(250), 0.2, Optional.empty()),
                Optional.empty(),
                true);
        tracker = new HealthTracker(
                judgement,
                InstantSource.system(),
                random::nextDouble,
                change -> {},
                new NobodyElsewhere(),
                ReducedCheckFrequencyPolicy.CLOSE,BusyBackendProber.NONE);
        tracker.replace(List.of(backend));
        passed = new ProbeResult(
                Instant.now(),
                new ProbeResult.Timings(0, 50_000, 0, 100_000, 200_000),
                Optional.empty(),
                Optional.of(new InetSocketAddress("127.0.0.1", 80)),
                200);
        tracker.onResult(backend, passed);
    }

    /** The response's bytes to its verdict. */
    @Benchmark
    public NextProberAction answerJudged() {
        Prober prober = plain.begin();
        prober.connected(Instant.EPOCH, ProbeResultDetails.NOTHING);
        return prober.received(response.rewind());
    }

    /** The same, with a text to be found in the body. */
    @Benchmark
    public NextProberAction answerWithBodyJudged() {
        Prober prober = expectingText.begin();
        prober.connected(Instant.EPOCH, ProbeResultDetails.NOTHING);
        return prober.received(response.rewind());
    }

    /** The request's bytes into the buffer that the system call takes. */
    @Benchmark
    public ByteBuffer requestWritten() {
        NextProberAction.Say request = (NextProberAction.Say) plain.begin().connected(Instant.EPOCH, ProbeResultDetails.NOTHING);
        scratch.clear();
        request.writeTo(scratch);
        return scratch.flip();
    }

    /** Due, and due again an interval later. */
    @Benchmark
    public long dueAgain() {
        Entry due = queue.poll(Long.MAX_VALUE);
        queue.schedule(due, due.at() + INTERVAL);
        return due.at();
    }

    /** A deadline set, and taken off because the response came. */
    @Benchmark
    public int deadlineTakenOff() {
        Entry deadline = new Entry();
        queue.schedule(deadline, random.nextLong(INTERVAL));
        queue.remove(deadline);
        return queue.size();
    }

    /** A result of a healthy backend, to when it is due again. */
    @Benchmark
    public Duration resultJudged() {
        return tracker.onResult(backend, passed);
    }
}
