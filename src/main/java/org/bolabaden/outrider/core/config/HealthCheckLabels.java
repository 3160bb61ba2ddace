package org.bolabaden.outrider.core.config;

import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * The labels {@code outrider.check} of this node's containers. Each names the page that Outrider asks for, or says
 * {@code off}.
 *
 * @param byRouter by the name of each router of the container, with its provider and in lower case
 */
public record HealthCheckLabels(Map<String, String> byRouter) {
    public static final HealthCheckLabels NONE = new HealthCheckLabels(Map.of());

    private static final String OFF = "off";

    /** YAML 1.1 reads a bare {@code off} as false, so that word counts too. */
    private static boolean saysOff(String value) {
        return value.equalsIgnoreCase(OFF) || value.equalsIgnoreCase("false");
    }

    public static boolean isValid(String value) {
        return saysOff(value) || value.matches("/[!-~]{0,1000}");
    }

    /** Returns true if the router's container must get no request of Outrider's. */
    public boolean isOff(String router) {
        return of(router).filter(HealthCheckLabels::saysOff).isPresent();
    }

    /** Returns the page that the label of the router's container names. */
    public Optional<String> path(String router) {
        return of(router).filter(value -> !saysOff(value));
    }

    private Optional<String> of(String router) {
        return Optional.ofNullable(byRouter.get(router.toLowerCase(Locale.ROOT)));
    }
}
