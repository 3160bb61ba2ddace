package org.bolabaden.outrider.cli.importing.haproxy;

import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.bolabaden.outrider.cli.importing.draft.ImportedServiceDraft;
import org.bolabaden.outrider.cli.importing.haproxy.HaproxyRule.Action;
import org.bolabaden.outrider.core.haproxy.cfg.ProxySection.Line;

/**
 * What a haproxy.cfg does with a sample request, in the keys of services.yaml. Pure.
 *
 * @param line the line that decides; empty if no rule takes the request
 * @param backend the backend whose servers get the request; empty if none does
 * @param draft the resulting keys and comments; must not be changed, since many sample requests share this object
 */
record RequestSimulationResult(Optional<Line> line, String backend, boolean toHttps, ImportedServiceDraft draft) {
    /**
     * Converts the rules that a sample request has passed.
     *
     * @param backends gives the backend of each name, if the file has it and it is not disabled
     */
    static RequestSimulationResult of(
            RequestSimulation simulation,
            HaproxyFrontendPort listener,
            Function<String, Optional<ParsedProxySection>> backends) {
        ImportedServiceDraft draft = ImportedServiceDraft.part();
        Optional<Line> line = simulation.end().map(HaproxyRule::line);
        Optional<ParsedProxySection> backend = simulation
                .backend()
                .flatMap(backends)
                .filter(one -> !one.asBackend().backends.isEmpty());
        if (backend.isEmpty()) {
            explain(simulation, draft);
            return new RequestSimulationResult(
                    line,
                    "",
                    simulation
                            .end()
                            .filter(rule -> rule.action() == Action.TO_HTTPS)
                            .isPresent(),
                    draft);
        }
        Stream.of(
                        listener.draft(),
                        listener.frontend().asFrontend(),
                        backend.get().asBackend())
                .forEach(draft::adopt);
        RuleToServiceConverter converter = new RuleToServiceConverter(listener, draft);
        simulation.end().ifPresent(converter::route);
        simulation.steps().forEach(converter::convert);
        return new RequestSimulationResult(line, backend.get().section().name(), false, draft);
    }

    private static void explain(RequestSimulation simulation, ImportedServiceDraft draft) {
        simulation
                .end()
                .map(rule -> rule.line()
                        + switch (rule.action()) {
                            case USE_BACKEND ->
                                " leads to " + rule.line().word(1) + ", which has no server that can be imported";
                            case REFUSE, LOGIN -> " refuses these requests";
                            default -> " tells HAProxy to answer these requests itself";
                        })
                .ifPresent(draft.notes::add);
        // Also name the earlier haproxy.cfg rules in the imported service's comments, since those rules may have sent
        // some of the requests elsewhere.
        simulation.steps().stream()
                .filter(rule -> rule.action() != Action.REFUSE
                        && rule.action() != Action.HEADER
                        && rule.action() != Action.STRIP)
                .forEach(rule -> draft.lacks(rule.line().toString()));
    }

    boolean isServed() {
        return !backend.isEmpty();
    }

    /**
     * Returns true if HAProxy sends both requests to the same backend with the same settings, or serves neither. One
     * service can then take both.
     */
    boolean isLike(RequestSimulationResult other) {
        return isServed() ? backend.equals(other.backend) && draft.servesLike(other.draft) : !other.isServed();
    }

    /**
     * Combines HAProxy's treatment of a request over TLS with that of the same request without. Outrider's edges treat
     * both alike, or redirect the plain one to HTTPS.
     */
    RequestSimulationResult beside(RequestSimulationResult plain) {
        RequestSimulationResult both = (isServed() || !plain.isServed() ? this : plain).copy();
        if (isServed() && isLike(plain)) {
            both.draft.notes.addAll(plain.draft.notes);
            both.draft.mapping("https").put("required", false);
        } else if (isServed() && !plain.toHttps && (plain.isServed() || !plain.draft.notes.isEmpty())) {
            both.draft.notes.add("plain HTTP is now redirected to HTTPS; in haproxy.cfg, " + plain.description());
        } else if (!isServed() && plain.isServed()) {
            both.draft.mapping("https").put("required", false);
            both.draft.closeBecause("it was served only over plain HTTP; over HTTPS " + description());
        } else if (!isServed() && !plain.toHttps) {
            both.draft.notes.addAll(plain.draft.notes);
        }
        return both;
    }

    RequestSimulationResult copy() {
        ImportedServiceDraft own = ImportedServiceDraft.part();
        own.adopt(draft);
        return new RequestSimulationResult(line, backend, toHttps, own);
    }

    /** Describes what the imported haproxy.cfg did with such requests, for a comment in services.yaml. */
    String description() {
        if (isServed()) {
            return line.orElseThrow() + " sent such requests to " + backend
                    + (draft.isProtected() ? ", which restricts access" : "");
        }
        return draft.notes.isEmpty() ? "no rule matched such requests" : String.join("; ", draft.notes);
    }

    /**
     * Returns true if HAProxy protects this request more strictly than {@code other}, so that the service imported for
     * {@code other} could let in a client whom HAProxy refused.
     */
    boolean isStricterThan(RequestSimulationResult other) {
        Stream<String> accessKeys = backend.equals(other.backend)
                ? Stream.of("allow", "basic_auth", "request_headers")
                : Stream.of("allow", "basic_auth");
        return !isServed()
                || draft.isClosed()
                || (other.draft.keys.has("https") && !draft.keys.has("https"))
                || accessKeys.anyMatch(
                        key -> draft.keys.has(key) && !draft.keys.path(key).equals(other.draft.keys.path(key)));
    }
}
