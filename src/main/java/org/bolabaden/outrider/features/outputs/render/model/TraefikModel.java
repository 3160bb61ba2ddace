package org.bolabaden.outrider.features.outputs.render.model;

import io.quarkus.runtime.annotations.RegisterForReflection;
import java.util.List;

/**
 * The Traefik on this node, as templates see it. Texts are empty when not configured.
 *
 * @param httpEntryPoint the entry point of plain HTTP
 * @param httpsEntryPoint the entry point of HTTPS
 * @param certResolver the certificate resolver
 * @param passiveChecks whether it knows passiveHealthCheck, and is to use it
 * @param strategies whether it knows the {@code strategy} of a load balancer
 * @param version its release, such as {@code 3.6.23}
 * @param catchAll whether Outrider's routers answer for hosts that no other router takes
 * @param catchAllPriority the priority of the routers for those hosts
 * @param newRules whether it is known to read rules as Traefik 3 does, without being told
 * @param byAddress whether it is to connect where the checks did, and not to look names up for itself
 * @param offered the names of the middlewares that Outrider defines for the user's routers
 * @param catchAllHost the placeholder that the catch-all without TLS settings names; empty if it must name none
 * @param catchAllExcept the matcher for the hosts that the catch-all for HTTPS leaves out; empty if there are none
 */
@RegisterForReflection
public record TraefikModel(
        String httpEntryPoint,
        String httpsEntryPoint,
        String certResolver,
        boolean passiveChecks,
        boolean strategies,
        String version,
        boolean catchAll,
        int catchAllPriority,
        boolean newRules,
        boolean byAddress,
        List<String> offered,
        String catchAllHost,
        String catchAllExcept)
        implements DocumentedTemplateType {}
