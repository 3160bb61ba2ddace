package org.bolabaden.outrider.features.redeploy;

import jakarta.inject.Singleton;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.RegistrySection;
import org.bolabaden.outrider.core.config.Service;
import org.bolabaden.outrider.core.config.routes.EntryPointScheme;
import org.bolabaden.outrider.core.config.routes.HopConfig;
import org.bolabaden.outrider.core.config.routes.HopRouterSettings;
import org.bolabaden.outrider.core.config.running.RunningConfiguration;
import org.bolabaden.outrider.core.config.settings.NodeSettings;
import org.bolabaden.outrider.core.config.values.ServiceName;
import org.bolabaden.outrider.core.haproxy.sessions.HoldTable;
import org.bolabaden.outrider.core.haproxy.socket.RuntimeSocket;
import org.bolabaden.outrider.features.fleet.TraefikDrainProgress;
import org.bolabaden.outrider.features.fleet.discovery.connectivity.OwnHopProbe;
import org.bolabaden.outrider.features.fleet.discovery.hops.HaproxyToLocalTraefikHop;
import org.bolabaden.outrider.features.fleet.routing.CurrentRouting;

/**
 * The conditions under which it is known to be safe to hold a site's requests. Each method returns the one that is not
 * met.
 */
@Singleton
record HoldConditions(
        RunningConfiguration configuration, CurrentRouting currentRouting, TraefikDrainProgress traefikSessions) {
    private static final List<String> TEMPLATES = List.of("builtin:traefik-http", "builtin:haproxy-tcp");

    Optional<HoldTable> table() {
        return configuration.settings().haproxy().socket().map(socket -> new HoldTable(new RuntimeSocket(socket)));
    }

    /** Judges the settings of the service and of this node. */
    Optional<String> unmetBy(ServiceName name) {
        return configuration
                .services()
                .service(name)
                .map(this::unmetBy)
                .orElse(Optional.of("it has no HTTP router on this node now"));
    }

    private Optional<String> unmetBy(Service service) {
        if (service.section() != RegistrySection.HTTP) {
            return Optional.of("only HTTP requests can wait");
        }
        Optional<HaproxyToLocalTraefikHop> hop = currentRouting.ownHop();
        if (service.route().isEmpty() || hop.isEmpty()) {
            return Optional.of("only a site with Traefik's labels can be held");
        }
        if (table().isEmpty()
                || !configuration.settings().templates().stream()
                        .map(NodeSettings.Template::kind)
                        .toList()
                        .containsAll(TEMPLATES)) {
            return Optional.of("this node needs a HAProxy, with haproxy.socket and the templates "
                    + String.join(" and ", TEMPLATES) + " in watcher.yaml");
        }
        return unmetByVersion(table().orElseThrow())
                .or(() -> schemes(Stream.of(service)).stream()
                        .flatMap(scheme -> hop.get().whyNotFor(scheme).stream())
                        .findFirst());
    }

    private static Optional<String> unmetByVersion(HoldTable table) {
        try {
            return table.tooOld()
                    .map(version -> "this node has HAProxy " + version + ", and a hold needs 3.2 or later");
        } catch (IOException silent) {
            return Optional.of(isSilent(silent));
        }
    }

    private static String isSilent(IOException silent) {
        return "HAProxy does not answer on its runtime socket (" + silent.getMessage() + ")";
    }

    /**
     * Returns the listener at which the requests of these services come back. {@link #unmetBy} must have found nothing
     * against them.
     */
    HopConfig.Listener returnListener(List<Service> services) {
        return currentRouting
                .ownHop()
                .orElseThrow()
                .listener(configuration.settings().discovery().orElseThrow().hopBind(), schemes(services.stream()));
    }

    private static List<EntryPointScheme> schemes(Stream<Service> services) {
        return services.flatMap(service -> service.route().stream())
                .flatMap(route -> route.routers().stream())
                .map(HopRouterSettings::scheme)
                .distinct()
                .toList();
    }

    /**
     * Tests the running proxies. If Traefik ignored the client's address, an IP allowlist would judge this node's.
     * Blocks.
     */
    Optional<String> unmetBy(HopConfig.Listener returnListener) {
        try {
            return table().orElseThrow().exists()
                    ? OwnHopProbe.fault(returnListener, traefikSessions.rateLimiter())
                    : Optional.of("HAProxy does not run the latest file of builtin:haproxy-tcp; see 'outrider status'");
        } catch (IOException silent) {
            return Optional.of(isSilent(silent));
        }
    }
}
