package org.bolabaden.outrider.features.dns.update;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.bolabaden.outrider.core.config.settings.DnsSettings.EdgeCheck;
import org.bolabaden.outrider.features.dns.records.LocalProxyHealth;
import org.bolabaden.outrider.support.events.Event;
import org.bolabaden.outrider.support.events.EventSink;
import org.bolabaden.outrider.support.events.Fault;
import org.bolabaden.outrider.support.events.Faults;
import org.bolabaden.outrider.support.observe.PeriodicWorker;

/**
 * Checks this node's own proxies the way a client reaches them, or else follows the sidecar's verdict on them. It has
 * its own thread, so that a slow DNS provider cannot delay it.
 */
final class LocalProxyHealthCheck implements AutoCloseable {
    private static final Duration INTERVAL = Duration.ofSeconds(5);

    private static final Duration MAX_ITERATION = Duration.ofMinutes(1);
    // At least this many checks run within the configured failure time, so that a short time is honoured too.
    private static final int MIN_PROBES = 4;

    private final EdgeCheck check;
    private final LocalProxyProbe proxies;
    private final Duration pause;
    private final Faults fault;
    private final PeriodicWorker worker;
    private volatile LocalProxyHealth health = LocalProxyHealth.UNKNOWN;

    LocalProxyHealthCheck(EdgeCheck check, Supplier<Optional<String>> deadEdge, EventSink events) {
        this.check = check;
        this.proxies = new LocalProxyProbe(check, deadEdge, events);
        this.pause = Collections.min(List.of(INTERVAL, check.after().dividedBy(MIN_PROBES)));
        this.fault = new Faults(events);
        this.worker = new PeriodicWorker(
                "dns-proxy-check",
                MAX_ITERATION,
                INTERVAL,
                Duration.ZERO,
                this::probe,
                bug -> events.emit(Event.error("dns_fault").reason(bug.toString())));
        worker.start();
    }

    /** Returns why this node's proxies count as dead, or empty if they do not. */
    Optional<String> dead() {
        return health.dead();
    }

    private Duration probe() {
        LocalProxyHealth now = health.next(proxies.fault(), System.nanoTime(), check.after());
        health = now;
        String asked = check.url().map(url -> " " + url).orElse("");
        fault.set(now.dead()
                .map(why -> Fault.of(Event.warn("edge_unhealthy")
                        .reason("this node's proxies do not answer" + asked + ": " + why))));
        return pause;
    }

    void endFault() {
        fault.clear();
    }

    @Override
    public void close() {
        worker.close();
        proxies.close();
    }
}
