package org.bolabaden.outrider.core.haproxy.desired;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.ActionChoices;
import org.bolabaden.outrider.core.config.BackendAction;

/**
 * The actions that one hand-written backend allows. Everything else is only watched. Pure.
 *
 * @param limits what stands against an action, the most telling first
 * @param choices what services.yaml switches on or off
 */
public record AllowedActions(List<ActionLimit> limits, ActionChoices choices) {

    /**
     * The result if services.yaml says which server gets the clients, as by a Sentinel. That leaves no choice to limit.
     */
    static final AllowedActions BY_ROLE = new AllowedActions(
            List.of(new ActionLimit(ActionLimit.Kind.INCOMPARABLE, "services.yaml chooses its servers by their role")),
            new ActionChoices(Map.of(BackendAction.MARK_DOWN, true)));

    private static final String SWITCHED_OFF = "'actions' in services.yaml says so";

    public AllowedActions {
        limits = List.copyOf(limits);
    }

    public boolean allows(BackendAction action) {
        return reasonAgainst(action).isEmpty();
    }

    public List<BackendAction> allowed() {
        return Stream.of(BackendAction.values()).filter(this::allows).toList();
    }

    /**
     * Returns true if the weights that services.yaml and watcher.yaml ask for may be set, as for {@code local_first}.
     * They need no counters.
     */
    boolean takesConfiguredWeights() {
        return !choices.optsOut(BackendAction.WEIGHTS)
                && against(BackendAction.WEIGHTS)
                        .map(ActionLimit::kind)
                        .noneMatch(
                                kind -> kind == ActionLimit.Kind.UNSAFE || kind == ActionLimit.Kind.CONTESTED_WEIGHTS);
    }

    /**
     * A rest is a weight in effect, and a removal every few seconds. An opt-in accepts the cost of one removal for each
     * outage, so it allows no rests.
     */
    public boolean allowsRests() {
        return limits.isEmpty() && allows(BackendAction.WEIGHTS) && allows(BackendAction.EJECT);
    }

    /** Returns why the action is not allowed; empty if it is. */
    public Optional<String> reasonAgainst(BackendAction action) {
        return choices.optsOut(action)
                ? Optional.of(SWITCHED_OFF)
                : against(action).map(ActionLimit::reason).findFirst();
    }

    private Stream<ActionLimit> against(BackendAction action) {
        return limits.stream().filter(limit -> limit.forbids(action, choices.optsIn(action)));
    }

    /** Returns one line for operators: what Outrider does, and why it does no more. */
    public String summary() {
        Map<String, List<BackendAction>> forbidden = new LinkedHashMap<>();
        for (BackendAction action : BackendAction.values()) {
            reasonAgainst(action)
                    .ifPresent(reason -> forbidden
                            .computeIfAbsent(reason, _ -> new ArrayList<>())
                            .add(action));
        }
        if (allowed().isEmpty()) {
            return "only watched, because "
                    + reasonAgainst(BackendAction.MARK_DOWN).orElseThrow();
        }
        StringBuilder line = new StringBuilder(allowed().stream()
                .map(action -> action.noun() + (isOptedIn(action) ? " (opted in)" : ""))
                .collect(Collectors.joining(", ")));
        forbidden.forEach((reason, actions) -> line.append("; no ")
                .append(actions.stream().map(BackendAction::noun).collect(Collectors.joining(" or ")))
                .append(", because ")
                .append(reason));
        if (!limits.isEmpty() && limits.getFirst().kind() == ActionLimit.Kind.NO_RESTS) {
            line.append("; an idle server keeps its turn, because ")
                    .append(limits.getFirst().reason());
        }
        return line.toString();
    }

    private boolean isOptedIn(BackendAction action) {
        return limits.stream().anyMatch(limit -> limit.forbids(action, false));
    }
}
