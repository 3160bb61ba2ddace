package org.bolabaden.outrider.core.report.stages;

import io.quarkus.arc.All;
import jakarta.inject.Singleton;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.running.RunningConfiguration;
import org.bolabaden.outrider.core.haproxy.HaproxySyncStage;
import org.bolabaden.outrider.core.haproxy.LocalHaproxy;
import org.bolabaden.outrider.core.report.overview.OverviewInput;

/** Tells which of this node's proxies seem dead. Never blocks. */
@Singleton
public final class ProxyWatch {
    /** A proxy that a feature watches. */
    public interface Watched {
        String proxy();

        /** Returns why it seems dead; empty if it does not. */
        Optional<String> deadReason();
    }

    private final RunningConfiguration configuration;
    private final LocalHaproxy haproxy;
    private final List<Watched> others;

    ProxyWatch(RunningConfiguration configuration, LocalHaproxy haproxy, @All List<Watched> others) {
        this.configuration = configuration;
        this.haproxy = haproxy;
        this.others = others;
    }

    /** Returns the dead proxies by name, each with the reason. */
    public Map<String, String> dead() {
        Map<String, String> dead = new HashMap<>();
        haproxy.stage().flatMap(HaproxySyncStage::deadReason).ifPresent(why -> dead.put(OverviewInput.HAPROXY, why));
        others.forEach(other -> other.deadReason().ifPresent(why -> dead.put(other.proxy(), why)));
        return dead;
    }

    /**
     * Returns why a proxy at which clients arrive is dead. A HAProxy that only carries hops and TCP services is no such
     * proxy.
     */
    public Optional<String> deadEdge() {
        Map<String, String> dead = dead();
        boolean haproxyIsEdge = configuration.settings().templates().stream()
                .anyMatch(template -> template.kind().equals("builtin:haproxy-http"));
        return (haproxyIsEdge
                        ? Stream.of(OverviewInput.TRAEFIK, OverviewInput.HAPROXY)
                        : Stream.of(OverviewInput.TRAEFIK))
                .filter(dead::containsKey)
                .findFirst()
                .map(proxy -> proxy + ": " + dead.get(proxy));
    }
}
