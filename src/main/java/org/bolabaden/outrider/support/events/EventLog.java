package org.bolabaden.outrider.support.events;

import java.io.PrintStream;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The event log. It writes each event as one line, keeps the recent ones, and passes them to its followers. Events that
 * come too often for one backend or service are suppressed, and their count is reported ({@link EventRateLimit}).
 *
 * <p>Emitting never blocks: a separate thread writes from a bounded queue. If the reader of standard output is stuck
 * and the queue is full, the line is dropped, and the count of dropped lines is reported after the next line that gets
 * through. The list of recent events still has the event.
 */
public final class EventLog implements EventSink, AutoCloseable {
    /** How many events the API remembers. */
    public static final int REMEMBERED = 1_000;

    // The queue holds four mass failures of 1,000 backends, each of which is 1,000 lines at once.
    private static final int QUEUE = 4_096;

    private static final Duration TICK = Duration.ofSeconds(1);

    // A summary that this pause delays still comes within a minute.
    private static final Duration IDLE = Duration.ofSeconds(10);
    private static final RecordedEvent WAKE_UP = new RecordedEvent(-1, Instant.EPOCH, Event.info("stopping"));

    private final InstantSource clock;
    private final EventJson json;
    private final PrintStream out;
    private final Function<RecordedEvent, String> outLine;
    private final Optional<RotatingEventLogFile> file;
    private final EventCounts counts = new EventCounts();
    // Guarded by the lock on the recent events.
    private final EventRateLimit rateLimit = new EventRateLimit();
    private final BlockingQueue<RecordedEvent> toWrite = new ArrayBlockingQueue<>(QUEUE);
    private final Deque<RecordedEvent> recent = new ArrayDeque<>();
    private final List<Consumer<RecordedEvent>> followers = new CopyOnWriteArrayList<>();
    private final List<Consumer<RecordedEvent>> witnesses = new CopyOnWriteArrayList<>();
    private final Map<Faults, List<Fault>> faults = new ConcurrentHashMap<>();
    private final Faults ofFile = new Faults(this);
    private final AtomicLong dropped = new AtomicLong();
    private final Thread writer;
    private long lastId;
    private volatile boolean closed;
    private volatile boolean dryRun;

    /**
     * Creates the log and starts its writer.
     *
     * @param outLine makes the lines for {@code out}; the file always gets JSON
     */
    public EventLog(
            EventJson json,
            InstantSource clock,
            PrintStream out,
            Function<RecordedEvent, String> outLine,
            Optional<RotatingEventLogFile> file) {
        this.clock = clock;
        this.json = json;
        this.out = out;
        this.outLine = outLine;
        this.file = file;
        this.writer = Thread.ofPlatform().name("event-log").daemon().start(this::write);
    }

    /** Reports all further events as those of a dry run. */
    public void beginDryRun() {
        dryRun = true;
    }

    @Override
    public void emit(Event event) {
        if (dryRun) {
            DryRunEvents.of(event).ifPresent(this::record);
        } else {
            record(event);
        }
    }

    @Override
    public void hold(Faults source, List<Fault> present) {
        faults.compute(source, (_, _) -> present.isEmpty() ? null : present);
    }

    /** Returns the present faults of all stages. */
    public Stream<Fault> faults() {
        return faults.values().stream().flatMap(List::stream);
    }

    private void record(Event event) {
        RecordedEvent recorded;
        boolean admitted;
        synchronized (recent) {
            Instant now = clock.instant();
            admitted = rateLimit.admits(event, now);
            recorded = admitted ? remember(event, now) : new RecordedEvent(0, now, event);
        }
        if (admitted) {
            pass(recorded);
        } else {
            counts.suppressed(event);
            witnesses.forEach(witness -> witness.accept(recorded));
        }
    }

    /** Adds an event to the recent ones. The caller must hold their lock. */
    private RecordedEvent remember(Event event, Instant now) {
        RecordedEvent recorded = new RecordedEvent(++lastId, now, event);
        recent.addLast(recorded);
        if (recent.size() > REMEMBERED) {
            recent.removeFirst();
        }
        return recorded;
    }

    private void pass(RecordedEvent recorded) {
        counts.logged(recorded.event());
        if (!toWrite.offer(recorded)) {
            dropped.incrementAndGet();
        }
        followers.forEach(follower -> follower.accept(recorded));
        witnesses.forEach(witness -> witness.accept(recorded));
    }

    /** Returns the event counters, for Prometheus. */
    public EventCounts counts() {
        return counts;
    }

    /** Returns the recent events after the given id, the oldest first. */
    public List<RecordedEvent> since(long id) {
        synchronized (recent) {
            List<RecordedEvent> found = new ArrayList<>(recent);
            found.removeIf(recorded -> recorded.id() <= id);
            return found;
        }
    }

    /**
     * Passes every event from now on to a follower.
     *
     * @param follower called on the emitting thread or the log's own; it must be quick and must not throw
     * @return an action that ends the subscription
     */
    public Runnable follow(Consumer<RecordedEvent> follower) {
        followers.add(follower);
        return () -> followers.remove(follower);
    }

    /**
     * Passes every event from now on to a listener, including those that the rate limit suppresses. It is for listeners
     * that track faults and must not miss their end.
     *
     * @param witness called like a follower; a suppressed event has the id 0
     * @return an action that ends the subscription
     */
    public Runnable witness(Consumer<RecordedEvent> witness) {
        witnesses.add(witness);
        return () -> witnesses.remove(witness);
    }

    private void write() {
        Instant tickAt = Instant.MIN;
        Duration pause = TICK;
        try {
            while (!closed || !toWrite.isEmpty()) {
                RecordedEvent next = toWrite.poll(pause.toMillis(), TimeUnit.MILLISECONDS);
                synchronized (recent) {
                    pause = next != null || rateLimit.hasSuppressed() ? TICK : IDLE;
                }
                if (next != null && !next.equals(WAKE_UP)) {
                    write(next);
                    reportDropped();
                } else if (!ofFile.isEmpty()) {
                    // No event may come to show that the file works again.
                    append("", clock.instant());
                }
                Instant now = clock.instant();
                if (Duration.between(tickAt, now).abs().compareTo(TICK) >= 0) {
                    tickAt = now;
                    reportSuppressed(now);
                }
            }
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
        }
        out.flush();
        file.ifPresent(RotatingEventLogFile::close);
    }

    private void write(RecordedEvent recorded) {
        out.println(outLine.apply(recorded));
        append(json.line(recorded), recorded.at());
    }

    private void append(String line, Instant now) {
        file.ifPresent(kept ->
                ofFile.set(kept.append(line, now).map(fault -> fault.retriedBy(() -> toWrite.offer(WAKE_UP)))));
    }

    private void reportDropped() {
        long count = dropped.getAndSet(0);
        if (count > 0) {
            Event event = Event.warn("events_dropped")
                    .reason(count + " lines were dropped, because Outrider's output was not read fast enough");
            counts.logged(event);
            write(new RecordedEvent(0, clock.instant(), event));
        }
    }

    private void reportSuppressed(Instant now) {
        List<RecordedEvent> summaries;
        synchronized (recent) {
            summaries = remember(rateLimit.due(now), now);
        }
        summaries.forEach(this::pass);
    }

    private List<RecordedEvent> remember(List<Event> summaries, Instant now) {
        return summaries.stream().map(event -> remember(event, now)).toList();
    }

    /** Writes the queued events, for at most a second, and stops the writer. */
    @Override
    public void close() {
        List<RecordedEvent> summaries;
        synchronized (recent) {
            summaries = remember(rateLimit.rest(), clock.instant());
        }
        summaries.forEach(this::pass);
        closed = true;
        // The wake-up may be dropped: if the queue is full, the writer is awake anyway.
        var _ = toWrite.offer(WAKE_UP);
        try {
            writer.join(1_000);
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
        }
    }
}
