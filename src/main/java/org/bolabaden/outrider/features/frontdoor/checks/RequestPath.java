package org.bolabaden.outrider.features.frontdoor.checks;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.Backend;
import org.bolabaden.outrider.core.report.overview.PathObservation;
import org.bolabaden.outrider.core.report.overview.PathObservation.Result;
import org.bolabaden.outrider.support.events.RequestPathStep;

/**
 * The request path to one host or port through one of this node's proxies, and how to verify it.
 *
 * @param known the evidence without a request
 * @param probe empty if no request is to be sent
 * @param version all that lies on the request path; when it changes, the last response no longer counts
 * @param counters the names under which the proxy may count the clients, the most exact first
 * @param serving the backend that gets the requests, or one of them
 * @param router tells the request paths of one host apart, where its paths are no services of their own
 */
record RequestPath(
        String proxy,
        PathObservation known,
        Optional<FrontDoorProbe> probe,
        Set<Trait> traits,
        List<?> version,
        List<String> counters,
        Optional<Backend> serving,
        PathApplication application,
        String router) {

    enum Trait {
        /** The request may be unlike a client's, so its failure counts only if it has been answered before. */
        UNSURE,
        /** The user's rules in HAProxy may lead elsewhere, so the service's backend must have counted a request. */
        HAND_WRITTEN,
        /**
         * The request could wake an application or use up a rate limit, so it is sent only after clients have failed.
         */
        ONLY_IN_DOUBT,
        /**
         * The connection goes to the server of a TCP router, because only its clients know what to say to the router.
         */
        DIRECT,
        /**
         * An auth server, an allowlist or the demand for a certificate answers in the application's place, so the
         * container itself is asked.
         */
        SHIELDED,
        /** No request may be sent to this node's container, so its clients are all the evidence. */
        NEVER_ASKED,
        /** The user has named the page, so it is probed even if it answers 401. */
        NAMED_PAGE,
        /** The request path ends at a container of this node that the peers use too, so they are told of a failure. */
        OWN_CONTAINER
    }

    /** Returns a request path that gets no request. */
    static RequestPath of(String proxy, String name, String host, Result result, String seen, String remedy) {
        return new RequestPath(
                proxy,
                new PathObservation(name, host, result, RequestPathStep.ROUTER, seen, remedy, ""),
                Optional.empty(),
                Set.of(),
                List.of(),
                List.of(),
                Optional.empty(),
                PathApplication.UNKNOWN,
                "");
    }

    /** Returns a request path that waits for its request. */
    static RequestPath pending(String proxy, String name, String host) {
        return of(proxy, name, host, Result.PENDING, "no request has been answered yet", "");
    }

    static RequestPath spared(String proxy, String name, String host) {
        return of(proxy, name, host, Result.SPARED, "Outrider cannot probe this route", "");
    }

    RequestPath withProbe(FrontDoorProbe probe) {
        return new RequestPath(
                proxy, known, Optional.of(probe), traits, version, counters, serving, application, router);
    }

    RequestPath with(Trait trait, boolean applies) {
        return applies
                ? new RequestPath(
                        proxy,
                        known,
                        probe,
                        Stream.concat(traits.stream(), Stream.of(trait)).collect(Collectors.toSet()),
                        version,
                        counters,
                        serving,
                        application,
                        router)
                : this;
    }

    RequestPath dependingOn(Object... parts) {
        return new RequestPath(
                proxy, known, probe, traits, List.of(version, List.of(parts)), counters, serving, application, router);
    }

    RequestPath countedAs(String... names) {
        return new RequestPath(proxy, known, probe, traits, version, List.of(names), serving, application, router);
    }

    RequestPath servedBy(Backend backend) {
        return new RequestPath(
                proxy, known, probe, traits, version, counters, Optional.of(backend), application, router);
    }

    RequestPath passing(String text) {
        return new RequestPath(
                proxy,
                new PathObservation(
                        known.name(), known.host(), known.result(), known.step(), known.seen(), known.remedy(), text),
                probe,
                traits,
                version,
                counters,
                serving,
                application,
                router);
    }

    RequestPath endingAt(PathApplication end) {
        return new RequestPath(proxy, known, probe, traits, version, counters, serving, end, router);
    }

    RequestPath byRouter(String name) {
        return new RequestPath(proxy, known, probe, traits, version, counters, serving, application, name);
    }

    /** Returns the request that goes round what shields the container. */
    Optional<FrontDoorProbe> atContainer() {
        return application.containers().stream().findFirst().filter(_ -> is(Trait.SHIELDED) && !isIdle());
    }

    boolean reachesApplication(FrontDoorProbe probe) {
        return probe.isDirect() || !is(Trait.SHIELDED);
    }

    boolean isProbedAtRest() {
        return !application.name().isEmpty();
    }

    boolean isFrontPage(FrontDoorProbe probe) {
        return application.frontPage().equals(Optional.of(probe));
    }

    boolean is(Trait trait) {
        return traits.contains(trait);
    }

    /** Returns true if the request path waits for a backend or for the proxy, so that earlier responses say nothing. */
    boolean isIdle() {
        return probe.isEmpty() && known.result() == Result.PENDING;
    }

    boolean isPort() {
        return known.host().isEmpty();
    }

    String key() {
        return proxy + " " + known.name() + " " + known.host() + " " + router;
    }
}
