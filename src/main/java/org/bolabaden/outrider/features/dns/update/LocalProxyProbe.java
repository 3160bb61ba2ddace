package org.bolabaden.outrider.features.dns.update;

import java.net.URI;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.bolabaden.outrider.core.config.Backend;
import org.bolabaden.outrider.core.config.BackendProtocol;
import org.bolabaden.outrider.core.config.BackendTls;
import org.bolabaden.outrider.core.config.OutboundAddressPolicy;
import org.bolabaden.outrider.core.config.checks.HealthCheckDefinition;
import org.bolabaden.outrider.core.config.checks.HttpStatusRanges;
import org.bolabaden.outrider.core.config.checks.HttpVersion;
import org.bolabaden.outrider.core.config.settings.DnsSettings.EdgeCheck;
import org.bolabaden.outrider.core.config.values.BackendId;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.core.config.values.ServiceName;
import org.bolabaden.outrider.core.config.values.Weight;
import org.bolabaden.outrider.core.health.probe.FailureReason;
import org.bolabaden.outrider.core.health.probe.ProbeSettings;
import org.bolabaden.outrider.core.health.probe.engine.ProbeEngine;
import org.bolabaden.outrider.support.events.EventSink;
import org.bolabaden.outrider.support.names.Endpoint;
import org.bolabaden.outrider.support.observe.Version;
import org.bolabaden.outrider.support.tls.SystemTrustManager;

/**
 * Asks this node's own proxies once, whatever their certificate. It has an engine of its own, since the URL comes from
 * watcher.yaml, and may name the loopback although services.yaml may not.
 */
final class LocalProxyProbe implements AutoCloseable {

    private static final Duration TIMEOUT = Duration.ofSeconds(3);
    private static final HttpStatusRanges ANY_STATUS = HttpStatusRanges.parse("100-599");

    private final Supplier<Optional<String>> deadEdge;
    private final Optional<Backend> request;
    private final Optional<ProbeEngine> engine;

    /** Prepares the check. Without a URL, the sidecar's verdict on the proxies counts. */
    LocalProxyProbe(EdgeCheck check, Supplier<Optional<String>> deadEdge, EventSink events) {
        this.deadEdge = deadEdge;
        this.request = check.url().map(url -> request(url, check));
        this.engine = request.map(backend -> ProbeEngine.start(
                new ProbeSettings(
                        1,
                        Version.userAgent(),
                        () -> SystemTrustManager.context(Optional.empty()),
                        _ -> false,
                        backend.node(),
                        OutboundAddressPolicy.ANY),
                (_, _) -> TIMEOUT,
                events));
    }

    private static Backend request(URI url, EdgeCheck check) {
        Endpoint address = Endpoint.of(url);
        String path = (url.getRawPath().isEmpty() ? "/" : url.getRawPath())
                + (url.getRawQuery() == null ? "" : "?" + url.getRawQuery());
        return new Backend(
                new BackendId(new ServiceName("own-proxies"), address),
                new NodeName("localhost"),
                address,
                true,
                Weight.DEFAULT,
                Optional.empty(),
                BackendTls.DEFAULT,
                new HealthCheckDefinition.Http(
                        new HealthCheckDefinition.Common(new HealthCheckDefinition.Schedule(TIMEOUT, TIMEOUT)),
                        new HealthCheckDefinition.Http.Request("GET", path, check.host(), Map.of()),
                        HealthCheckDefinition.Http.Expectation.of(check.status().orElse(ANY_STATUS), Optional.empty()),
                        Optional.empty(),
                        HttpVersion.HTTP_1_1),
                new BackendProtocol("https".equalsIgnoreCase(url.getScheme()), false, false, 0, Optional.empty()));
    }

    /** Returns what is wrong with the proxies now. Blocks. */
    Optional<String> fault() {
        return engine.isEmpty()
                ? deadEdge.get()
                : engine.get()
                        .probeOnce(request.orElseThrow())
                        .toCompletableFuture()
                        .join()
                        .failure()
                        .map(FailureReason::toString);
    }

    @Override
    public void close() {
        engine.ifPresent(ProbeEngine::close);
    }
}
