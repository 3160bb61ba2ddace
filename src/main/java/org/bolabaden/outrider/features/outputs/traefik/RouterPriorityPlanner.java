package org.bolabaden.outrider.features.outputs.traefik;

import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.Service;
import org.bolabaden.outrider.features.fleet.traefik.model.RuleHostCoverage;
import org.bolabaden.outrider.features.outputs.render.model.RouterCoexistenceRules;
import org.bolabaden.outrider.features.outputs.traefik.RouterCoexistencePlanner.Note;

/**
 * Decides the priority of a service's routers among the user's.
 *
 * <ul>
 *   <li>Paths that services.yaml protects are above every label, of this node or another.
 *   <li>A whole host that services.yaml protects is above a router that serves all of it without access control.
 *   <li>Otherwise the user's routers come first, except those that are meant to come last.
 * </ul>
 *
 * @param hosts the service's host names
 * @param taking the user's routers that take requests for one of these hosts
 */
record RouterPriorityPlanner(
        Service service,
        Set<String> hosts,
        Collection<UserDefinedRouter> taking,
        UserTraefikConfiguration userConfig,
        Consumer<Note> notes) {
    // Priorities read from Traefik are capped at this value, so a router that has it may really rank higher.
    private static final int HUGE = Integer.MAX_VALUE / 2;

    /**
     * The rank of the service's routers among the user's.
     *
     * @param priority 0 stands for the length of their rule
     * @param alone false if a router of the user's comes first
     */
    record Rank(int priority, boolean alone) {}

    /** Returns true if services.yaml restricts the service to some paths and protects them. */
    boolean protectsPaths() {
        return isProtected() && !service.site().reach().paths().isEmpty();
    }

    /**
     * Chooses the priority of the service's routers among the user's. {@code length} is the length of their rule, which
     * is Traefik's default priority.
     */
    Rank rank(int length) {
        if (protectsPaths()) {
            present()
                    .filter(router -> router.priority() >= HUGE)
                    .forEach(router -> note(
                            true,
                            "may be served without its authentication or IP allowlist by " + router.shown()
                                    + ", whose priority is too high; expected one below " + HUGE));
            return new Rank(RouterCoexistenceRules.ABOVE_LABELS, true);
        }
        Optional<UserDefinedRouter> open =
                present().filter(this::servesAllUnprotected).max(Comparator.comparingInt(UserDefinedRouter::priority));
        if (isProtected() && open.isPresent()) {
            note(
                    false,
                    "has authentication or an IP allowlist in services.yaml that "
                            + open.get().shown() + " lacks, so Outrider's router comes before it");
            // The place between is for the router that closes a less protected copy.
            int priority = open.get().priority() + 2;
            return new Rank(
                    priority,
                    first(present().filter(router -> router.priority() > priority))
                            .isEmpty());
        }
        // Rank below the user's routers. The exception: a service that is limited to paths does not give way to an
        // unprotected router for the whole host.
        return first(present()
                        .filter(router -> service.site().reach().paths().isEmpty()
                                || userConfig.protects(router)
                                || !takesAll(router)))
                .map(router -> new Rank(router.priority() <= length ? router.priority() - 1 : 0, false))
                .orElse(new Rank(0, true));
    }

    private Optional<UserDefinedRouter> first(Stream<UserDefinedRouter> before) {
        Optional<UserDefinedRouter> lowest = before.min(Comparator.comparingInt(UserDefinedRouter::priority));
        lowest.ifPresent(router -> note(
                false,
                "is served by " + router.shown()
                        + " first, and by Outrider for the requests that this router does not take"));
        return lowest;
    }

    private Stream<UserDefinedRouter> present() {
        return taking.stream().filter(router -> router.present() && router.priority() > RouterCoexistencePlanner.LAST);
    }

    private boolean isProtected() {
        return service.site().isProtected()
                || userConfig.protects(
                        RouterCoexistencePlanner.qualified(service.middlewares().orElse(List.of())));
    }

    private boolean servesAllUnprotected(UserDefinedRouter router) {
        return takesAll(router) && !userConfig.protects(router) && !userConfig.redirects(router.middlewares());
    }

    private boolean takesAll(UserDefinedRouter router) {
        return hosts.stream().anyMatch(host -> router.rule().reach(host) == RuleHostCoverage.ALL);
    }

    private void note(boolean held, String text) {
        notes.accept(new Note(service.name().value(), held, text));
    }
}
