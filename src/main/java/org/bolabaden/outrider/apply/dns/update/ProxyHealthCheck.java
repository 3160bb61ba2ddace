package org.bolabaden.outrider.apply.dns.update;

import io.vertx.core.Vertx;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.RequestOptions;
import io.vertx.core.net.SocketAddress;
import java.io.IOException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.bolabaden.outrider.apply.dns.ProxyHealth;
import org.bolabaden.outrider.config.registry.DnsSettings.EdgeCheck;
import org.bolabaden.outrider.support.http.HttpCaller;
import org.bolabaden.outrider.support.observe.Event;
import org.bolabaden.outrider.support.observe.EventSink;
import org.bolabaden.outrider.support.observe.Trouble;
import org.bolabaden.outrider.support.observe.Worker;

/**
 * Checks this node's own proxies the way a client reaches them. It has its own thread, so that a slow DNS provider
 * cannot delay it.
 */
final class ProxyHealthCheck implements AutoCloseable {
    private static final Duration INTERVAL = Duration.ofSeconds(5);
    private static final Duration DEADLINE = Duration.ofSeconds(3);
    private static final Duration LONGEST_TURN = Duration.ofMinutes(1);
    // At least this many checks run within the configured failure time, so that a short time is honoured too.
    private static final int LOOKS_TO_DEATH = 4;

    private final EdgeCheck check;
    private final HttpCaller web;
    private final Duration pause;
    private final Trouble trouble;
    private final Worker worker;
    private volatile ProxyHealth health = ProxyHealth.UNKNOWN;

    ProxyHealthCheck(EdgeCheck check, Vertx vertx, EventSink events) {
        this.check = check;
        this.web = web(vertx);
        this.pause = Collections.min(List.of(INTERVAL, check.after().dividedBy(LOOKS_TO_DEATH)));
        this.trouble = new Trouble(events);
        this.worker = new Worker(
                "dns-proxy-check",
                LONGEST_TURN,
                INTERVAL,
                Duration.ZERO,
                this::look,
                bug -> events.emit(Event.error("dns_fault").reason(bug.toString())));
        worker.start();
    }

    static HttpCaller web(Vertx vertx) {
        return new HttpCaller(vertx, DEADLINE, 1);
    }

    /** Returns why this node's proxies count as dead, or empty if they do not. */
    Optional<String> dead() {
        return health.dead();
    }

    private Duration look() throws InterruptedException {
        ProxyHealth now = health.next(fault(check, web), System.nanoTime(), check.after());
        health = now;
        now.dead()
                .ifPresentOrElse(
                        why -> trouble.begins(() -> Event.warn("edge_unhealthy")
                                .reason("our own proxies do not answer " + check.url() + ": " + why)),
                        () -> trouble.ends(() ->
                                Event.info("edge_healthy").reason("our own proxies answer " + check.url() + " again")));
        return pause;
    }

    /**
     * Makes one request and returns what is wrong with the response, or empty if it is good. The certificate is not
     * verified.
     */
    static Optional<String> fault(EdgeCheck check, HttpCaller web) throws InterruptedException {
        try {
            RequestOptions request = HttpCaller.request(HttpMethod.GET, check.url());
            // The name goes into the Host header and the TLS handshake, while the connection goes to the URL's host.
            check.host()
                    .ifPresent(name -> request.setServer(
                                    SocketAddress.inetSocketAddress(request.getPort(), request.getHost()))
                            .setHost(name));
            HttpClientOptions trustAll =
                    new HttpClientOptions().setTrustAll(true).setVerifyHost(false);
            int status =
                    HttpCaller.await(web.send(request, "", trustAll), DEADLINE).status();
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
