package org.bolabaden.outrider.features.fleet.discovery.routes;

import java.util.List;
import org.bolabaden.outrider.features.fleet.ownership.AccessMiddleware;

/**
 * The owner's router for a route over one scheme, HTTP or HTTPS.
 *
 * @param priority that router's priority
 * @param highest the highest priority among it and the routers that may get its requests and need the client's own
 *     address
 * @param tlsOptions the name of its TLS options with their provider, or {@code default}; empty if it has no TLS, or the
 *     owner does not say
 * @param beforeRedirect true for a router of plain HTTP that goes before its entry point's redirection
 * @param accessControl that router's access middlewares other than address lists, sorted; empty too if the owner does
 *     not name them
 */
public record OwnerRouter(
        int priority,
        int highest,
        String tlsOptions,
        HeaderHopRequirements requirements,
        boolean beforeRedirect,
        List<AccessMiddleware> accessControl) {
    public OwnerRouter {
        accessControl = accessControl.stream().sorted().toList();
    }

    public OwnerRouter(int priority, int highest, String tlsOptions, HeaderHopRequirements requirements) {
        this(priority, highest, tlsOptions, requirements, false, List.of());
    }

    OwnerRouter with(HeaderHopRequirements other, int otherHighest) {
        return new OwnerRouter(priority, otherHighest, tlsOptions, other, beforeRedirect, accessControl);
    }

    public OwnerRouter withAccessControl(List<AccessMiddleware> others) {
        return new OwnerRouter(priority, highest, tlsOptions, requirements, beforeRedirect, others);
    }

    public OwnerRouter asBeforeRedirect() {
        return new OwnerRouter(priority, highest, tlsOptions, requirements, true, accessControl);
    }
}
