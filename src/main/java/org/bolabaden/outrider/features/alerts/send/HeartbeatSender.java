package org.bolabaden.outrider.features.alerts.send;

import io.vertx.core.Vertx;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.RequestOptions;
import java.io.IOException;
import java.time.Duration;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.bolabaden.outrider.core.config.Configuration;
import org.bolabaden.outrider.core.config.Stage;
import org.bolabaden.outrider.core.config.settings.HeartbeatSettings;
import org.bolabaden.outrider.core.report.overview.Overview;
import org.bolabaden.outrider.support.events.CauseKind;
import org.bolabaden.outrider.support.events.Condition;
import org.bolabaden.outrider.support.events.Event;
import org.bolabaden.outrider.support.events.EventSink;
import org.bolabaden.outrider.support.events.Fault;
import org.bolabaden.outrider.support.events.Faults;
import org.bolabaden.outrider.support.http.VertxHttpClient;
import org.bolabaden.outrider.support.observe.PeriodicWorker;
import org.bolabaden.outrider.support.time.Deadline;
import org.bolabaden.outrider.support.tls.SystemTrustManager;

/**
 * Calls an outside monitor once a minute while this node serves. The monitor alerts when the calls stop, which no node
 * can do once all are dead. Without {@code heartbeat:} it has no thread.
 */
public final class HeartbeatSender implements Stage {
    public static final Duration PERIOD = Duration.ofMinutes(1);

    private static final Duration DEADLINE = Duration.ofSeconds(10);
    private static final Duration WHILE_NOT_SERVING = Duration.ofSeconds(5);
    private static final int REPORTED_AT = 3;
    private static final int MAX_READ = 512;
    // Healthchecks answers so, with the status 200, for a check that does not exist.
    private static final String UNKNOWN_CHECK = "OK (not found)";

    private final VertxHttpClient http;
    private final BooleanSupplier serves;
    private final Faults failure;
    private final Duration period;
    private final PeriodicWorker worker;
    private volatile Optional<HeartbeatSettings> settings = Optional.empty();
    private boolean working;

    public HeartbeatSender(Vertx vertx, BooleanSupplier serves, EventSink events, Duration period) {
        this.http = new VertxHttpClient(vertx, DEADLINE, MAX_READ);
        this.serves = serves;
        this.failure = new Faults(events);
        this.period = period;
        this.worker = new PeriodicWorker(
                "heartbeat",
                Duration.ofMinutes(5),
                period,
                Duration.ZERO,
                this::iterate,
                bug -> events.emit(Event.warn("internal_fault").reason("heartbeat: " + bug.getClass())));
    }

    /** Returns true if a node with that overview belongs to its fleet, and not all its services are down. */
    public static boolean showsService(Overview overview) {
        Collection<Condition> services = overview.services().values();
        return overview.causes().stream().noneMatch(cause -> cause.kind() == CauseKind.REMOVED)
                && (services.isEmpty() || services.stream().anyMatch(condition -> condition != Condition.DOWN));
    }

    @Override
    public void start() {}

    @Override
    public void configure(Configuration running) {
        follow(running.settings().heartbeat());
    }

    synchronized void follow(Optional<HeartbeatSettings> desired) {
        if (desired.equals(settings)) {
            return;
        }
        settings = desired;
        if (working) {
            worker.wake();
        } else {
            working = true;
            worker.start();
        }
    }

    private Duration iterate() throws InterruptedException {
        Deadline next = Deadline.after(period);
        Optional<HeartbeatSettings> desired = settings;
        if (desired.isPresent() && !serves.getAsBoolean()) {
            return Collections.min(List.of(period, WHILE_NOT_SERVING));
        }
        failure.set(desired.isEmpty() ? Optional.empty() : call(desired.get()).map(HeartbeatSender::fault));
        return next.remaining();
    }

    private static Fault fault(String why) {
        return Fault.ofPart(
                        Event.warn("heartbeat_failed").reason(REPORTED_AT + " calls in a row failed, the last: " + why),
                        "the outside monitor gets no heartbeat from this node",
                        "Correct 'heartbeat:' in watcher.yaml, or let this node reach the monitor.")
                .inARow(REPORTED_AT);
    }

    /**
     * Returns why the call has failed. It quotes no response, since a monitor may repeat any part of the secret URL.
     */
    private Optional<String> call(HeartbeatSettings monitor) throws InterruptedException {
        ReceiverSecretReader secrets = new ReceiverSecretReader();
        try {
            RequestOptions request = VertxHttpClient.request(HttpMethod.GET, secrets.url(monitor.url()));
            HttpClientOptions tls = new HttpClientOptions().setTrustOptions(SystemTrustManager.options(monitor.ca()));
            return refusal(VertxHttpClient.await(http.send(request, "", tls), DEADLINE));
        } catch (IOException | IllegalArgumentException failed) {
            return Optional.of(secrets.shown(VertxHttpClient.describe(failed)));
        }
    }

    private static Optional<String> refusal(VertxHttpClient.Response response) {
        if (response.status() / 100 != 2) {
            return Optional.of("HTTP " + response.status() + (response.status() / 100 == 3 ? ", a redirect" : ""));
        }
        return response.body().startsWith(UNKNOWN_CHECK)
                ? Optional.of("the monitor has no check with that URL")
                : Optional.empty();
    }

    @Override
    public void close() {
        worker.close();
    }
}
