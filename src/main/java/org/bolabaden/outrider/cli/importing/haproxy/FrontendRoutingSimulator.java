package org.bolabaden.outrider.cli.importing.haproxy;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.bolabaden.outrider.cli.importing.haproxy.HaproxyRule.Stage;

/**
 * The frontend ports of a haproxy.cfg that become one edge: a single port, or one for plain HTTP and one for HTTPS. It
 * works out what HAProxy does with each sample request.
 */
final class FrontendRoutingSimulator {
    private final List<HaproxyFrontendPort> listeners;
    private final Function<String, Optional<ParsedProxySection>> backends;
    private final Map<List<RequestSimulation>, RequestSimulationResult> results = new HashMap<>();

    /**
     * Creates the model of how HAProxy routes the requests that arrive at the given frontend ports.
     *
     * @param listeners a single port, or the port with TLS and then the plain one
     */
    FrontendRoutingSimulator(
            List<HaproxyFrontendPort> listeners, Function<String, Optional<ParsedProxySection>> backends) {
        this.listeners = listeners;
        this.backends = backends;
    }

    HaproxyFrontendPort first() {
        return listeners.getFirst();
    }

    /** Returns the ACL tests of the given class in the rules of these frontends and their backends, with duplicates. */
    <T extends Acl> Stream<T> tests(Class<T> kind) {
        return listeners.stream()
                .map(HaproxyFrontendPort::frontend)
                .flatMap(front -> Stream.concat(
                        Stream.of(front), front.targets().distinct().flatMap(name -> backends.apply(name).stream())))
                .flatMap(proxy -> proxy.rules().stream())
                .flatMap(rule -> rule.condition().tests())
                .filter(kind::isInstance)
                .map(kind::cast);
    }

    /** Returns a function that gives HAProxy's treatment of that host's requests for each path. */
    Function<String, RequestSimulationResult> of(String host) {
        // Most rules are for other hosts, so they are filtered out once for all paths.
        List<List<HaproxyRule>> rules = listeners.stream()
                .map(listener ->
                        HaproxyRule.given(listener.frontend().rules(), new SampleRequest(host, "", listener.tls())))
                .toList();
        return path -> results.computeIfAbsent(
                IntStream.range(0, listeners.size())
                        .mapToObj(at -> simulate(listeners.get(at), rules.get(at), host, path))
                        .toList(),
                this::resultOf);
    }

    private RequestSimulation simulate(
            HaproxyFrontendPort listener, List<HaproxyRule> rules, String host, String path) {
        return RequestSimulation.of(
                new SampleRequest(host, path, listener.tls()),
                rules,
                name -> backends.apply(name)
                        .filter(backend -> backend.section().number()
                                != listener.frontend().section().number())
                        .map(backend -> backend.rules().stream()
                                .filter(rule -> rule.stage() != Stage.ROUTE)
                                .toList())
                        .orElse(List.of()));
    }

    private RequestSimulationResult resultOf(List<RequestSimulation> simulations) {
        RequestSimulationResult result = RequestSimulationResult.of(simulations.getFirst(), first(), backends);
        return simulations.size() == 1
                ? result
                : result.beside(RequestSimulationResult.of(simulations.getLast(), listeners.getLast(), backends));
    }
}
