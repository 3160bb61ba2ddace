package org.bolabaden.outrider.cli.importing.haproxy;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.bolabaden.outrider.cli.importing.haproxy.Acl.Truth;
import org.bolabaden.outrider.cli.importing.haproxy.HaproxyRule.Action;
import org.bolabaden.outrider.cli.importing.haproxy.HaproxyRule.Stage;

/**
 * The path of one sample request through the rules of a haproxy.cfg, in HAProxy's order. Pure.
 *
 * @param steps the rules that may act on it, each with what its condition still asks of the client
 * @param end the rule that surely answers it or chooses its backend; empty if there is none, and HAProxy answers 503
 */
record RequestSimulation(List<HaproxyRule> steps, Optional<HaproxyRule> end) {
    /**
     * Walks a sample request through the frontend's rules and then its backend's.
     *
     * @param backends gives the rules of each backend; none for a listen section's own, which have run already
     */
    static RequestSimulation of(
            SampleRequest request, List<HaproxyRule> frontend, Function<String, List<HaproxyRule>> backends) {
        RequestSimulation front = through(HaproxyRule.given(frontend, request));
        if (front.backend().isEmpty()) {
            return front;
        }
        RequestSimulation back =
                through(HaproxyRule.given(backends.apply(front.backend().get()), request));
        // Order the rules as HAProxy runs them: frontend then backend for the request, and the reverse for the
        // response.
        List<HaproxyRule> steps = Stream.of(
                        front.during(false), back.during(false), back.during(true), front.during(true))
                .flatMap(Function.identity())
                .sorted(Comparator.comparing(rule -> rule.stage() == Stage.AFTER_RESPONSE))
                .toList();
        if (back.end.isEmpty()) {
            return new RequestSimulation(steps, front.end);
        }
        Stream<HaproxyRule> forSome =
                front.end.stream().filter(route -> !route.condition().equals(Truth.TRUE));
        return new RequestSimulation(Stream.concat(forSome, steps.stream()).toList(), back.end);
    }

    private static RequestSimulation through(List<HaproxyRule> rules) {
        Map<Stage, Acl> stillRuns = new EnumMap<>(Stage.class);
        List<HaproxyRule> steps = new ArrayList<>();
        Optional<HaproxyRule> route = Optional.empty();
        for (HaproxyRule written : rules) {
            HaproxyRule rule = written.when(
                    stillRuns.getOrDefault(written.stage(), Truth.TRUE).and(written.condition()));
            if (rule.condition().equals(Truth.FALSE)) {
                continue;
            }
            if (rule.action() == Action.ALLOW) {
                stillRuns.merge(rule.stage(), written.condition().negated(), Acl::and);
            } else if (rule.action().keepsFromBackends() && rule.condition().equals(Truth.TRUE)) {
                return new RequestSimulation(steps, Optional.of(rule));
            } else if (rule.action() == Action.USE_BACKEND
                    && IpAllowlistConverter.of(rule.condition().negated()).isPresent()) {
                // A use_backend that holds only for some addresses counts too: these addresses become the service's
                // allow.
                route = Optional.of(rule);
                stillRuns.put(Stage.ROUTE, Truth.FALSE);
            } else {
                steps.add(rule);
            }
        }
        return new RequestSimulation(steps, route);
    }

    private Stream<HaproxyRule> during(boolean response) {
        return steps.stream().filter(rule -> response == (rule.stage().compareTo(Stage.RESPONSE) >= 0));
    }

    /** The name of the backend that gets the request. */
    Optional<String> backend() {
        return end.filter(rule -> rule.action() == Action.USE_BACKEND)
                .map(rule -> rule.line().word(1));
    }
}
