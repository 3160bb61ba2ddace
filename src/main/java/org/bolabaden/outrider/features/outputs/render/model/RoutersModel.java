package org.bolabaden.outrider.features.outputs.render.model;

import io.quarkus.runtime.annotations.RegisterForReflection;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The settings of a service's routers in Traefik, beside the routers that Traefik has from other sources.
 *
 * @param open whether the service has routers at its own names
 * @param direct whether it has a router at {@code directHost}
 * @param cached whether static files may be marked for caches
 * @param priority the priority of its routers; 0 for the length of their rules
 * @param rule the rule of its requests
 * @param middlewares the middlewares that each request passes first
 * @param own its individual routers, if it has site settings or shares a host
 * @param tlsOptions the entry point's TLS options, which its routers repeat; empty if there are none
 * @param layers parent and child routers that replace {@code own} to share one rate limit; null if there are none
 * @param refusal the routers that keep requests for its protected paths from a container's router; null if it has none
 * @param twinEntryPoint the entry point at which each router has a copy with TLS; empty if there are no copies
 * @param directPriority the priority of the router at {@code directHost}; 0 for the length of its rule
 * @param form how its routers with TLS spell their hosts
 * @param directForm the same for the router at {@code directHost}
 */
@RegisterForReflection
public record RoutersModel(
        boolean open,
        boolean direct,
        boolean cached,
        int priority,
        String rule,
        List<String> middlewares,
        List<ServiceRouter> own,
        String tlsOptions,
        @Nullable RoutersSharingRateLimit layers,
        @Nullable ProtectedPathDenyRouters refusal,
        String twinEntryPoint,
        int directPriority,
        TlsHostMatcherSyntax form,
        TlsHostMatcherSyntax directForm)
        implements DocumentedTemplateType {
    public RoutersModel {
        middlewares = List.copyOf(middlewares);
    }

    /**
     * Returns the service's routers that listen at Traefik's entry points: the parent routers that apply its rate limit
     * if it has such, or else {@link #own}.
     */
    public List<ServiceRouter> outer() {
        return layers == null ? own : layers.parents();
    }

    /**
     * The suffixes of a router's names: an empty one for the router itself, and another for its copy with TLS, if it
     * has one.
     */
    public List<String> suffixes() {
        return twinEntryPoint.isEmpty() ? List.of("") : List.of("", ":https");
    }

    /**
     * Returns true if the parent router that applies the service's rate limit also matches its per-node host name,
     * {@code directHost}.
     */
    public boolean countsDirect() {
        return layers != null && !layers.directRule().isEmpty();
    }

    /** The priority that is written for the router at {@code directHost}; 0 if none is. */
    public int directRank() {
        return countsDirect() ? 1 : directPriority;
    }

    /** The rule of the router for static files. */
    public String staticRule() {
        return "(" + rule + ") && " + ServiceRouter.STATIC;
    }

    /** The priority of the router for static files, which must come before the service's own. */
    public int staticPriority() {
        return priority == 0 ? 0 : priority + 1;
    }

    static RoutersModel alone(List<String> hosts) {
        return new RoutersModel(
                true,
                true,
                true,
                0,
                RouterCoexistenceRules.OfService.ALONE.rule(hosts),
                List.of(),
                List.of(),
                "",
                null,
                null,
                "",
                0,
                TlsHostMatcherSyntax.BY_NAME,
                TlsHostMatcherSyntax.BY_NAME);
    }
}
