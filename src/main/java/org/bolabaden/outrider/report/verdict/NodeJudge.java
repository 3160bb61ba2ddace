package org.bolabaden.outrider.report.verdict;

import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.config.registry.ServiceName;
import org.bolabaden.outrider.plan.Proxies;
import org.bolabaden.outrider.plan.ServicePlan;
import org.bolabaden.outrider.report.verdict.WayEvidence.Result;
import org.bolabaden.outrider.support.cause.Cause;
import org.bolabaden.outrider.support.cause.CauseKind;
import org.bolabaden.outrider.support.cause.Condition;
import org.bolabaden.outrider.support.cause.VisitorStep;

/**
 * Judges a node's state. Pure.
 *
 * <p>The checks and the findings say first what is down, and why. A name whose request fails is down too, and its cause says what was seen.
 * Of the other names, only those are well whose way was seen to work. The rest are not verified, which is no alarm.
 */
final class NodeJudge {

    private static final String ALL_WELL = "All is well";
    // These causes say that a service fails, and not why.
    private static final Set<CauseKind> UNEXPLAINED = Set.of(CauseKind.SERVICE, CauseKind.FAILING);
    private static final int MOST_NAMED = 3;
    private static final int MOST_NOTES = 5;

    private final NodeState state;
    private final List<Facts.OfService> services;
    private final List<Facts.OfName> faults;
    private final Map<String, WayEvidence> evidence;

    NodeJudge(NodeState state) {
        this.state = state;
        this.services = new ServiceFacts(state).all();
        this.faults = state.faults();
        this.evidence = new NameEvidence(state, services).all();
    }

    Verdict overview() {
        Facts facts = facts(List.of());
        Verdict explained = Verdict.of(facts);
        List<Cause> seen = evidence.values().stream()
                .filter(way -> way.result().fails() && !isOut(way.name(), explained))
                .map(this::cause)
                .toList();
        Verdict verdict = verified(seen.isEmpty() ? explained : Verdict.of(facts(seen)), facts)
                .with(this::withItsWay);
        return StartingCopies.named(verdict).allowing(UpdateGrace.of(facts, verdict, ofContainers()));
    }

    private Set<String> ofContainers() {
        return Stream.of(
                        state.edge().labelled().stream(),
                        state.plan().services().values().stream()
                                .map(ServicePlan::service)
                                .filter(service -> service.route().isPresent())
                                .map(service -> service.name().value()),
                        state.plan().routing().passed().stream()
                                .map(passed -> passed.service().name().value()))
                .flatMap(Function.identity())
                .collect(Collectors.toSet());
    }

    private Facts facts(List<Cause> seen) {
        List<Cause> noted = Stream.of(state.failures(), state.findings().causes(), seen)
                .flatMap(List::stream)
                .filter(cause -> !isAvertedByHaproxy(cause))
                .filter(cause -> !RepeatedCauses.includes(cause, services, state.now()))
                .map(this::withLostWrites)
                .toList();
        return new Facts(
                state.now(), state.nodes(), services, state.planned().drains().all(), state.isolation(), noted, faults);
    }

    private boolean isOut(String name, Verdict explained) {
        Condition condition = explained.services().get(name);
        return condition == null
                ? !state.self().deadProxies().isEmpty()
                : condition != Condition.WELL && condition != Condition.TROUBLE;
    }

    /** Returns true for a replica in a pool of which HAProxy's own check has chosen one server, as a check for the role does. */
    private boolean isAvertedByHaproxy(Cause cause) {
        ServicePlan service = cause.kind() == CauseKind.REPLICA
                ? state.plan().services().get(new ServiceName(cause.subject()))
                : null;
        if (service == null) {
            return false;
        }
        Collection<Proxies.Server> servers =
                state.proxies().served(service).servers().values();
        return servers.stream().filter(Proxies.Server::serving).count() == 1
                && servers.stream()
                        .flatMap(server -> server.out().stream())
                        .anyMatch(out -> out.state().equals("down"));
    }

    /** A socket that takes no command is an outage of the services whose writes HAProxy sends to replicas meanwhile. */
    private Cause withLostWrites(Cause cause) {
        if (cause.kind() != CauseKind.SOCKET) {
            return cause;
        }
        List<String> split = state.plan().services().values().stream()
                .filter(service -> ServiceFacts.servesBesidePrimary(service, state.proxies()))
                .map(service -> service.service().name().value())
                .toList();
        return split.isEmpty()
                ? cause
                : Cause.ofOutage(
                        cause.kind(),
                        cause.subject(),
                        cause.title(),
                        cause.why() + ". Clients reach servers that are not the primary",
                        cause.next(),
                        cause.since(),
                        split);
    }

    private Cause cause(WayEvidence way) {
        String name = way.name();
        return way.result() == Result.FAILED
                ? Cause.ofOutage(
                        CauseKind.VISIT,
                        name,
                        name + " fails through the proxy",
                        way.account(),
                        way.next(),
                        state.now(),
                        List.of(name))
                : Cause.ofService(
                        CauseKind.VISIT,
                        name,
                        "some requests for " + name + " fail",
                        way.account(),
                        way.next(),
                        state.now());
    }

    /** Adds what was seen to a cause that no finder explains. */
    private Cause withItsWay(Cause cause) {
        WayEvidence way = UNEXPLAINED.contains(cause.kind()) ? evidence.get(cause.subject()) : null;
        if (way == null || faults.stream().anyMatch(fault -> fault.services().contains(cause.subject()))) {
            return cause;
        }
        String more = way.step() == VisitorStep.CONTAINER && !way.result().passes() ? way.account() : way.passes();
        return more.isEmpty()
                ? cause
                : new Cause(
                        cause.kind(),
                        cause.subject(),
                        cause.condition(),
                        cause.title(),
                        cause.effect(),
                        cause.why() + ". " + more,
                        cause.next(),
                        cause.since(),
                        cause.about(),
                        cause.down());
    }

    /** Takes the word "well" from every name that lacks the evidence for it. */
    private Verdict verified(Verdict checked, Facts facts) {
        List<WayEvidence> lacking = evidence.values().stream()
                .filter(way -> !way.result().passes()
                        && checked.services().getOrDefault(way.name(), Condition.WELL) == Condition.WELL)
                .toList();
        Map<String, Condition> conditions = new LinkedHashMap<>(checked.services());
        contradicted(checked).forEach(name -> conditions.replace(name, Condition.WELL, Condition.TROUBLE));
        if (lacking.isEmpty()) {
            return new Verdict(checked.condition(), checked.headline(), checked.causes(), conditions, checked.nodes());
        }
        lacking.forEach(way -> conditions.replace(way.name(), Condition.WELL, Condition.UNKNOWN));
        List<String> names = lacking.stream()
                .filter(way -> !way.result().fails())
                .map(WayEvidence::name)
                .toList();
        VerdictWords words = new VerdictWords(facts);
        List<Cause> notes = notes(lacking, words);
        return new Verdict(
                Collections.min(List.of(checked.condition(), Condition.UNKNOWN)),
                checked.headline()
                        .replace(
                                ALL_WELL,
                                "All checks pass; " + notVerified(names, words) + (notes.isEmpty() ? " yet" : "")),
                Stream.concat(checked.causes().stream(), notes.stream()).toList(),
                conditions,
                checked.nodes(),
                names,
                checked.grace());
    }

    /** Returns the services against which a cause, a handshake or Docker speaks, although their checks may pass. */
    private Stream<String> contradicted(Verdict checked) {
        return Stream.concat(
                state.edge().faults().stream().flatMap(fault -> fault.services().stream()),
                checked.causes().stream()
                        .filter(cause -> cause.condition().isBad())
                        .flatMap(cause -> cause.about().service().stream()));
    }

    private static String notVerified(List<String> names, VerdictWords words) {
        return (names.size() == 1 ? names.getFirst() + " is" : words.services(names) + " are") + " not verified";
    }

    /** Returns one note for all names that the same line would verify. */
    private List<Cause> notes(List<WayEvidence> lacking, VerdictWords words) {
        return lacking.stream()
                .filter(way -> way.result() == Result.UNVERIFIED)
                .collect(Collectors.groupingBy(WayEvidence::account, LinkedHashMap::new, Collectors.toList()))
                .values()
                .stream()
                .limit(MOST_NOTES)
                .map(alike -> note(alike, words))
                .toList();
    }

    private Cause note(List<WayEvidence> alike, VerdictWords words) {
        WayEvidence first = alike.getFirst();
        List<String> names = alike.stream().map(WayEvidence::name).toList();
        String named = names.size() == 1 || names.size() > MOST_NAMED ? "" : String.join(", ", names);
        return new Cause(
                CauseKind.UNVERIFIED,
                first.name(),
                Condition.WELL,
                notVerified(names, words),
                named,
                first.account(),
                first.next(),
                state.now(),
                Cause.About.CONFIGURATION,
                List.of());
    }
}
