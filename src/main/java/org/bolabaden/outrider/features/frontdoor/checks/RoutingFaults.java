package org.bolabaden.outrider.features.frontdoor.checks;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.bolabaden.outrider.features.fleet.traefik.model.Protocol;
import org.bolabaden.outrider.features.fleet.traefik.model.Router;
import org.bolabaden.outrider.features.frontdoor.checks.TraefikRouterMatcher.Outcome;
import org.bolabaden.outrider.support.events.RequestPathStep;
import org.bolabaden.outrider.support.events.RequestPathStepFault;
import org.bolabaden.outrider.support.observe.PrintableText;

/**
 * Says why a request does not reach its router, and what to do. Pure.
 *
 * @param file the file that Outrider writes for Traefik
 * @param written tells whether that file has a router for a host
 * @param unreadable the files beside it that Outrider cannot read either
 * @param slow whether Traefik answers late, and so needs long to load a file
 */
record RoutingFaults(Path file, Predicate<String> written, List<String> unreadable, boolean slow) {
    private static final int MAX_ERROR = 200;

    Optional<RequestPathStepFault> of(ServedHostName name, Outcome outcome) {
        return switch (outcome) {
            case Outcome.Routed _ -> Optional.empty();
            case Outcome.Taken taken -> Optional.of(taken(taken.by()));
            case Outcome.Disabled disabled -> Optional.of(disabled(disabled.router()));
            case Outcome.Unknown _ -> Optional.of(written.test(name.shown()) ? notLoaded() : notWritten());
        };
    }

    /** Describes the fault of a catch-all router. Its rule is not quoted, since it may hold a secret key. */
    private static RequestPathStepFault taken(Router by) {
        String router = "the router " + PrintableText.line(by.shortName(), MAX_ERROR);
        if (by.protocol() == Protocol.TCP) {
            return new RequestPathStepFault(
                    RequestPathStep.ROUTER,
                    "catch_all",
                    "a conflicting catch-all router",
                    router + " takes every connection at the entry point",
                    "Give that TCP router an entry point of its own.",
                    true);
        }
        return new RequestPathStepFault(
                RequestPathStep.ROUTER,
                "catch_all",
                "a conflicting catch-all router",
                router + " comes first with its priority of " + by.priority() + ", and gets the requests",
                by.provider().equals("internal")
                        ? "Serve the name at another entry point. That router is Traefik's own, for a redirection or the API."
                        : lowerRank(by),
                true);
    }

    private static String lowerRank(Router catchAll) {
        if (catchAll.isOwn()) {
            return "On the node with the host pattern, give that router 'priority: 10', so that it ranks below this one.";
        }
        return catchAll.priority() > 1
                ? "Give that router 'priority: 1', or narrow its rule."
                : "Give the site's own router a priority above 1, or narrow the other one's rule.";
    }

    private static RequestPathStepFault disabled(Router router) {
        return new RequestPathStepFault(
                RequestPathStep.ROUTER,
                "disabled",
                "a router that Traefik has disabled",
                "Traefik says: " + PrintableText.line(router.errors(), MAX_ERROR),
                "Fix the error that Traefik reports. Its log and its dashboard show the router.",
                true);
    }

    private RequestPathStepFault notLoaded() {
        if (slow && unreadable.isEmpty()) {
            return new RequestPathStepFault(
                    RequestPathStep.ROUTER,
                    "not_loaded",
                    "no router in Traefik",
                    "Traefik is slow, and has not loaded " + file + " yet",
                    "Give Traefik more CPU. If the router stays missing, Read Traefik's log.",
                    true);
        }
        return new RequestPathStepFault(
                RequestPathStep.ROUTER,
                "not_loaded",
                "no router in Traefik",
                "Traefik has not loaded " + file
                        + (unreadable.isEmpty()
                                ? ""
                                : ", and " + unreadable.getFirst() + " in the same directory cannot be read"),
                "Read Traefik's log. One invalid file blocks the whole directory: correct or remove it."
                        + " If the log is silent, check that providers.file.directory is this directory, with 'watch: true'.",
                true);
    }

    private RequestPathStepFault notWritten() {
        return new RequestPathStepFault(
                RequestPathStep.ROUTER,
                "not_written",
                "no router in Traefik",
                "Outrider has written no router for it to " + file,
                "Run 'outrider lint' and 'outrider discovered', which say why.",
                true);
    }
}
