package org.bolabaden.outrider.core.haproxy.sessions;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bolabaden.outrider.core.haproxy.sync.DrivenHaproxy.eventually;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.awaitility.Awaitility;
import org.bolabaden.outrider.core.haproxy.HaproxyProcess;
import org.bolabaden.outrider.core.haproxy.desired.HaproxyConfigLocator;
import org.bolabaden.outrider.core.haproxy.socket.MasterSocket;
import org.bolabaden.outrider.core.haproxy.socket.RuntimeSocket;
import org.bolabaden.outrider.core.haproxy.socket.Ticker;
import org.bolabaden.outrider.core.haproxy.sync.HaproxyReconcileLoop;
import org.bolabaden.outrider.core.haproxy.sync.ReconcileMetricsListener;
import org.bolabaden.outrider.core.plan.Plan;
import org.bolabaden.outrider.support.events.Event;

/** A real HAProxy with an applier and a cutter, in front of servers that a test opens; closing ends all. */
final class SwitchedHaproxy implements AutoCloseable {
    private static final Pattern COUNTS =
            Pattern.compile("([0-9]+) closed in HAProxy's current worker, (?:none closed|([0-9]+)) in old workers.*");
    final HaproxyProcess haproxy;
    final RecordingRelay relay;
    final List<Event> events = new CopyOnWriteArrayList<>();
    final List<String> told = new CopyOnWriteArrayList<>();
    private final List<Long> applied = new CopyOnWriteArrayList<>();
    private final NonPrimarySessionCloser cutter;
    private final HaproxyReconcileLoop reconcileLoop;

    /** One whose old workers can be reached, or not. */
    SwitchedHaproxy(HaproxyProcess haproxy, boolean master) throws IOException {
        this.haproxy = haproxy;
        this.relay = new RecordingRelay(haproxy.socket());
        cutter = new NonPrimarySessionCloser(
                new RuntimeSocket(relay.address()),
                MasterSockets.only(
                        master
                                ? Optional.of(new MasterSocket(haproxy.masterSocket(), RuntimeSocket.DEFAULT_DEADLINE))
                                : Optional.empty()),
                Optional.empty(),
                this::told,
                (service, kind, at, backend, detail) -> {},
                Clock.systemUTC(),
                Ticker.SYSTEM);
        ReconcileMetricsListener listener = new ReconcileMetricsListener() {
            @Override
            public void applied(long sequence, Duration sinceCause, int commands) {
                applied.add(sequence);
            }
        };
        reconcileLoop = new HaproxyReconcileLoop(
                new RuntimeSocket(relay.address()),
                new HaproxyConfigLocator(Optional.empty(), List.of()),
                Optional.empty(),
                events::add,
                listener,
                actual -> 0,
                cutter,
                Ticker.SYSTEM);
        cutter.start();
        reconcileLoop.start();
    }

    private void told(Event event) {
        events.add(event);
        String service = event.service().orElse("");
        if (event.name().equals("primary_switched")) {
            told.add(service + ": " + event.from().orElseThrow() + " to "
                    + event.to().orElseThrow());
        } else if (event.name().equals("sessions_cut")) {
            Matcher counts = COUNTS.matcher(event.reason().orElseThrow());
            assertThat(counts.matches()).isTrue();
            String old = Objects.requireNonNullElse(counts.group(2), "0");
            told.add(service + ": cut " + event.backend().orElseThrow() + " " + counts.group(1) + "+" + old);
        }
    }

    void apply(Plan plan) {
        submit(plan);
        eventually(() -> assertThat(applied).contains(plan.sequence()));
    }

    void submit(Plan plan) {
        reconcileLoop.submit(plan);
    }

    /** Reloads, and waits for the new worker and for the master. */
    void reload() throws Exception {
        reload(haproxy);
    }

    static void reload(HaproxyProcess haproxy) throws Exception {
        long before = haproxy.read().worker().pid();
        haproxy.reload();
        awaitReloaded(haproxy, before);
    }

    /**
     * Waits until a new worker answers, and the master too. Until then the master would lose the signal for another
     * reload.
     */
    static void awaitReloaded(HaproxyProcess haproxy, long before) {
        MasterSocket master = new MasterSocket(haproxy.masterSocket(), Duration.ofSeconds(1));
        // A request in the moment of a reload may get no response at all.
        Awaitility.await()
                .ignoreExceptionsMatching(
                        silence -> silence instanceof IOException || silence instanceof UncheckedIOException)
                .until(() -> haproxy.read().worker().pid() != before
                        && master.processes().master() > 0);
    }

    List<String> names() {
        return events.stream().map(Event::name).toList();
    }

    @Override
    public void close() throws IOException {
        reconcileLoop.close();
        cutter.close();
        relay.close();
        haproxy.close();
    }
}
