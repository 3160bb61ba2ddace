package org.bolabaden.outrider.report.verdict;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.bolabaden.outrider.support.cause.Cause;
import org.bolabaden.outrider.support.cause.CauseKind;
import org.bolabaden.outrider.support.cause.Condition;

/**
 * The condition of all services and nodes, as one node sees it.
 *
 * @param headline the one sentence at the top
 * @param causes the worst first
 * @param unverified the names whose checks pass, and that the proxy was not seen to serve
 */
public record Verdict(
        Condition condition,
        String headline,
        List<Cause> causes,
        Map<String, Condition> services,
        Map<String, Condition> nodes,
        List<String> unverified,
        UpdateGrace grace) {

    private static final Comparator<Cause> WORST_FIRST = Comparator.comparing(Cause::condition)
            .thenComparing(cause -> -cause.down().size())
            .thenComparing(cause -> cause.about().service().isPresent());

    /** Creates an overview in which no name lacks evidence. */
    public Verdict(
            Condition condition,
            String headline,
            List<Cause> causes,
            Map<String, Condition> services,
            Map<String, Condition> nodes) {
        this(condition, headline, causes, services, nodes, List.of(), UpdateGrace.NONE);
    }

    /** Returns the verdict on every name that anything asks for. Pure. */
    public static Verdict of(NodeState state) {
        return new NodeJudge(state).overview();
    }

    /** Derives the causes from the symptoms, in a time proportional to the number of backends. */
    public static Verdict of(Facts facts) {
        VerdictWords words = new VerdictWords(facts);
        NameCauses names = new NameCauses(facts);
        ServiceCauses services = new ServiceCauses(facts, words, names);
        NodeCauses nodes = new NodeCauses(facts, words, services, names);
        List<Cause> ofNames = names.causes(services);
        List<Cause> causes = Stream.of(
                        nodes.causes(),
                        NotReadyCauses.ofProxies(facts, words),
                        ofNames,
                        CheckFaultCauses.of(facts, words, services, names),
                        facts.noted().stream()
                                .filter(cause -> !names.replaces(cause))
                                .toList(),
                        services.causes(nodes.failed()))
                .flatMap(List::stream)
                .sorted(WORST_FIRST)
                .toList();
        Map<String, Condition> conditions = new LinkedHashMap<>(services.conditions());
        facts.noted().forEach(cause -> cause.down().forEach(service -> conditions.replace(service, Condition.DOWN)));
        // A name that is wanted and has not even become a service is down too.
        ofNames.forEach(cause -> cause.down().forEach(name -> conditions.put(name, Condition.DOWN)));
        facts.noted().stream()
                .filter(cause -> cause.kind() == CauseKind.VISIT)
                .forEach(cause -> cause.down().forEach(name -> conditions.put(name, Condition.DOWN)));
        Headline top = Headline.of(facts, words, causes, conditions);
        // The headline counts the services that are not ready by itself, so their causes are added after it.
        List<Cause> all = Stream.concat(causes.stream(), NotReadyCauses.ofServices(facts, words, conditions).stream())
                .sorted(WORST_FIRST)
                .toList();
        return new Verdict(top.condition(), top.text(), all, conditions, nodes.conditions());
    }

    /**
     * Returns true if the status is {@code ok} and {@code outrider status} exits with 0: nothing is down, and no cause
     * {@linkplain CauseKind#degrades degrades} it. Other trouble, such as one dead backend of two, leaves the status {@code ok}.
     */
    public boolean isOk() {
        return condition != Condition.DOWN
                && causes.stream().noneMatch(cause -> cause.kind().degrades());
    }

    /** Returns the overview with the change applied to each cause. */
    public Verdict with(UnaryOperator<Cause> change) {
        return new Verdict(
                condition, headline, causes.stream().map(change).toList(), services, nodes, unverified, grace);
    }

    public Verdict allowing(UpdateGrace other) {
        return new Verdict(condition, headline, causes, services, nodes, unverified, other);
    }

    /** Returns the overview without its notes, and with the services as well that only lack evidence. */
    public Verdict byChecks() {
        Map<String, Condition> checked = new LinkedHashMap<>(services);
        unverified.forEach(name -> checked.replace(name, Condition.UNKNOWN, Condition.WELL));
        return new Verdict(
                        condition,
                        headline,
                        causes.stream()
                                .filter(cause -> cause.condition() != Condition.WELL)
                                .toList(),
                        checked,
                        nodes)
                .allowing(grace);
    }
}
