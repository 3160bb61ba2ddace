package org.bolabaden.outrider.core.report.overview;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.bolabaden.outrider.support.events.Cause;
import org.bolabaden.outrider.support.events.CauseKind;
import org.bolabaden.outrider.support.events.Condition;

/**
 * The condition of all services and nodes, as one node sees it.
 *
 * @param headline the one sentence at the top
 * @param causes the worst first
 * @param unverified the names whose checks pass, and that the proxy was not seen to serve
 * @param pending those of them whose response is awaited, so that an outage of theirs is not over yet
 * @param servedElsewhere the services that are down only because this node's proxy is, and that other nodes serve
 */
public record Overview(
        Condition condition,
        String headline,
        List<Cause> causes,
        Map<String, Condition> services,
        Map<String, Condition> nodes,
        List<String> unverified,
        Set<String> pending,
        RedeployAlertSuppression suppression,
        Set<String> servedElsewhere) {

    /** Creates an overview in which no name lacks evidence. */
    public Overview(
            Condition condition,
            String headline,
            List<Cause> causes,
            Map<String, Condition> services,
            Map<String, Condition> nodes) {
        this(
                condition,
                headline,
                causes,
                services,
                nodes,
                List.of(),
                Set.of(),
                RedeployAlertSuppression.NONE,
                Set.of());
    }

    /** Returns the overview of every name that anything asks for, of which those are being updated. Pure. */
    public static Overview of(NodeState state, Set<String> updating) {
        OverviewInputBuilder builder = new OverviewInputBuilder(state);
        return new OverviewEvaluator(builder.input(), builder.evidence(updating)).overview();
    }

    /**
     * Returns the overview by the checks and diagnosed causes alone, in a time proportional to the number of backends.
     */
    public static Overview of(OverviewInput input) {
        return new OverviewEvaluator(input, SiteHealthEvidence.NONE).overview();
    }

    /**
     * Returns true if the status is {@code ok} and {@code outrider status} exits with 0: nothing is down, and no cause
     * {@linkplain CauseKind#degrades degrades} it or keeps clients from a published path. Another fault, such as one dead backend of two, leaves the status
     * {@code ok}.
     */
    public boolean isOk() {
        return condition != Condition.DOWN
                && causes.stream()
                        .noneMatch(cause -> cause.kind().degrades()
                                || (cause.kind() == CauseKind.CLOSED_BY_DEFAULT
                                        && cause.condition().isBad()));
    }

    /** Returns the overview with the change applied to each cause. */
    public Overview with(UnaryOperator<Cause> change) {
        return new Overview(
                condition,
                headline,
                causes.stream().map(change).toList(),
                services,
                nodes,
                unverified,
                pending,
                suppression,
                servedElsewhere);
    }

    Overview headed(String other) {
        return new Overview(
                condition, other, causes, services, nodes, unverified, pending, suppression, servedElsewhere);
    }

    public Overview allowing(RedeployAlertSuppression other) {
        return new Overview(condition, headline, causes, services, nodes, unverified, pending, other, servedElsewhere);
    }

    /** Returns the overview without its notes, and with the services as well that only lack evidence. */
    public Overview byChecks() {
        Map<String, Condition> checked = new LinkedHashMap<>(services);
        unverified.forEach(name -> checked.replace(name, Condition.UNKNOWN, Condition.WELL));
        return new Overview(
                condition,
                headline,
                causes.stream()
                        .filter(cause -> cause.condition() != Condition.WELL)
                        .toList(),
                checked,
                nodes,
                List.of(),
                pending,
                suppression,
                servedElsewhere);
    }
}
