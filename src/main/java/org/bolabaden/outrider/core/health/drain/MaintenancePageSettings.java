package org.bolabaden.outrider.core.health.drain;

import com.fasterxml.jackson.annotation.JsonIgnore;
import io.quarkus.runtime.annotations.RegisterForReflection;
import java.util.Optional;
import org.bolabaden.outrider.core.config.Service;
import org.bolabaden.outrider.core.config.routes.DiscoveredRoute;
import org.bolabaden.outrider.core.config.values.ServiceName;
import org.bolabaden.outrider.support.names.ClaimedHost;

/**
 * The part of a drain that gives a site's clients the maintenance page. The drain of a node or a backend has none, and
 * neither has one that an earlier release made.
 *
 * @param site the service that the operator named; all drains with this site end together
 * @param message the page's text; empty for the usual one
 * @param host the host of the container's router; empty for a service that has no such router
 * @param rule that router's rule, which keeps the site closed while its container is removed
 * @param oneRoute present if the other paths of the host stay open
 */
@RegisterForReflection
public record MaintenancePageSettings(
        String site, Optional<String> message, String host, String rule, Optional<Boolean> oneRoute) {

    /** Closes the whole host. */
    public MaintenancePageSettings(String site, Optional<String> message, String host, String rule) {
        this(site, message, host, rule, Optional.empty());
    }

    /** Returns a copy that leaves the other paths of the host open. */
    public MaintenancePageSettings ofOneRoute() {
        return new MaintenancePageSettings(site, message, host, rule, Optional.of(true));
    }

    @JsonIgnore
    public boolean isOfOneRoute() {
        return oneRoute.orElse(false);
    }

    /** Closes the service as a part of that site. */
    public static MaintenancePageSettings of(Service service, ServiceName site, Optional<String> message) {
        return new MaintenancePageSettings(
                site.value(),
                message,
                service.route()
                        .map(DiscoveredRoute::host)
                        .map(ClaimedHost::text)
                        .orElse(""),
                service.route().map(DiscoveredRoute::rule).orElse(""));
    }

    /**
     * Returns true if two hosts of one container close together. Other hosts may be other sites, as those of a shared
     * blog are.
     */
    public static boolean isOneSite(String host, String other) {
        return host.equals(other) || host.equals("www." + other) || other.equals("www." + host);
    }

    /** Returns the name of Traefik's first router that closes the service. */
    public static String router(ServiceName service) {
        return ":maintenance:" + service;
    }
}
