package org.bolabaden.outrider.apply.dns.update;

import io.vertx.core.Vertx;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.RequestOptions;
import io.vertx.core.net.SocketAddress;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.bolabaden.outrider.apply.dns.LocalProxyHealth;
import org.bolabaden.outrider.config.registry.settings.DnsSettings.EdgeCheck;
import org.bolabaden.outrider.support.http.VertxHttpClient;
import org.bolabaden.outrider.support.observe.Event;
import org.bolabaden.outrider.support.observe.EventSink;
import org.bolabaden.outrider.support.observe.PeriodicWorker;
import org.bolabaden.outrider.support.observe.TrackedFault;

/**
 * Checks this node's own proxies the way a client reaches them, or else follows the sidecar's verdict on them. It has
 * its own thread, so that a slow DNS provider cannot delay it.
 */
final class LocalProxyHealthCheck implements AutoCloseable {
    private static final Duration INTERVAL = Duration.ofSeconds(5);
    private static final Duration DEADLINE = Duration.ofSeconds(3);
    private static final Duration MAX_ITERATION = Duration.ofMinutes(1);
    // At least this many checks run within the configured failure time, so that a short time is honoured too.
    private static final int MIN_PROBES = 4;

    private final EdgeCheck check;
    private final Supplier<Optional<String>> deadEdge;
    private final VertxHttpClient http;
    private final Duration pause;
    private final TrackedFault fault;
    private final PeriodicWorker worker;
    private volatile LocalProxyHealth health = LocalProxyHealth.UNKNOWN;

    LocalProxyHealthCheck(EdgeCheck check, Supplier<Optional<String>> deadEdge, Vertx vertx, EventSink events) {
        this.deadEdge = deadEdge;
        this.check = check;
        this.http = httpClient(vertx);
        this.pause = Collections.min(List.of(INTERVAL, check.after().dividedBy(MIN_PROBES)));
        this.fault = new TrackedFault(events);
        this.worker = new PeriodicWorker(
                "dns-proxy-check",
                MAX_ITERATION,
                INTERVAL,
                Duration.ZERO,
                this::probe,
                bug -> events.emit(Event.error("dns_fault").reason(bug.toString())));
        worker.start();
    }

    static VertxHttpClient httpClient(Vertx vertx) {
        return new VertxHttpClient(vertx, DEADLINE, 1);
    }

    /** Returns why this node's proxies count as dead, or empty if they do not. */
    Optional<String> dead() {
        return health.dead();
    }

    private Duration probe() throws InterruptedException {
        LocalProxyHealth now = health.next(fault(check, deadEdge, http), System.nanoTime(), check.after());
        health = now;
        String asked = check.url().map(url -> " " + url).orElse("");
        now.dead()
                .ifPresentOrElse(
                        why -> fault.begins(() -> Event.warn("edge_unhealthy")
                                .reason("this node's proxies do not answer" + asked + ": " + why)),
                        () -> fault.ends(() ->
                                Event.info("edge_healthy").reason("this node's proxies answer" + asked + " again")));
        return pause;
    }

    /** Returns what is wrong with the proxies now: by the check's URL, or by the sidecar's verdict if it has none. */
    static Optional<String> fault(EdgeCheck check, Supplier<Optional<String>> deadEdge, VertxHttpClient http)
            throws InterruptedException {
        return check.url().isPresent() ? request(check.url().get(), check, http) : deadEdge.get();
    }

    /**
     * Makes one request and returns what is wrong with the response, or empty if it is good. The certificate is not
     * verified.
     */
    private static Optional<String> request(URI url, EdgeCheck check, VertxHttpClient http)
            throws InterruptedException {
        try {
            RequestOptions request = VertxHttpClient.request(HttpMethod.GET, url);
            // The name goes into the Host header and the TLS handshake, while the connection goes to the URL's host.
            check.host()
                    .ifPresent(name -> request.setServer(
                                    SocketAddress.inetSocketAddress(request.getPort(), request.getHost()))
                            .setHost(name));
            HttpClientOptions trustAll =
                    new HttpClientOptions().setTrustAll(true).setVerifyHost(false);
            int status = VertxHttpClient.await(http.send(request, "", trustAll), DEADLINE)
                    .status();
            return check.status().filter(good -> !good.contains(status)).map(bad -> "HTTP " + status);
        } catch (IOException silent) {
            return Optional.of(String.valueOf(silent.getMessage()));
        } catch (RuntimeException bug) {
            return Optional.of(bug.toString());
        }
    }

    @Override
    public void close() {
        worker.close();
    }
}
