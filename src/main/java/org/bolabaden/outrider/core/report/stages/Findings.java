package org.bolabaden.outrider.core.report.stages;

import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.bolabaden.outrider.core.config.values.BackendId;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.core.health.ratelimit.TraefikProbeRateLimiters;
import org.bolabaden.outrider.core.health.verdicts.BackendHealth;
import org.bolabaden.outrider.core.plan.EventMutingRules;
import org.bolabaden.outrider.core.plan.Plan;
import org.bolabaden.outrider.core.report.overview.LocalProxyObservations;
import org.bolabaden.outrider.core.report.overview.OverviewInput;
import org.bolabaden.outrider.support.events.Cause;
import org.bolabaden.outrider.support.events.CauseKind;

/**
 * What the core and each feature have found for one {@link NodeState}. One thread fills it, and then it is dropped.
 */
public final class Findings {
    /** Adds what it already knows. It asks no proxy and no peer. */
    @FunctionalInterface
    public interface Finder {
        void addTo(Findings findings);
    }

    /** What this node knows of another node's sidecar. */
    public record OfPeer(
            OverviewInput.Contact contact,
            Instant since,
            String fault,
            boolean answersWrongly,
            Map<String, String> deadProxies,
            Optional<OverviewInput.MissingLink> link) {}

    final List<Cause> failures = new ArrayList<>();
    final List<Cause> explanations = new ArrayList<>();
    final List<OverviewInput.OfName> names = new ArrayList<>();
    final Set<NodeName> nodes = new LinkedHashSet<>();
    final Map<NodeName, OfPeer> peers = new HashMap<>();
    LocalProxyObservations observations = LocalProxyObservations.of(List.of());
    Function<NodeName, String> nodeRemedy = _ -> "";
    Optional<TraefikProbeRateLimiters> edges = Optional.empty();

    private final Instant now;
    private final Plan plan;
    private final Map<BackendId, BackendHealth> health;
    private final EventMutingRules planned;

    Findings(Instant now, Plan plan, Map<BackendId, BackendHealth> health, EventMutingRules planned) {
        this.now = now;
        this.plan = plan;
        this.health = health;
        this.planned = planned;
    }

    public Instant now() {
        return now;
    }

    public Plan plan() {
        return plan;
    }

    public Map<BackendId, BackendHealth> health() {
        return health;
    }

    /** Returns the registry with its drains and maintenance windows. */
    public EventMutingRules planned() {
        return planned;
    }

    /** Adds a source or an applier that keeps failing. */
    public void failure(Cause cause) {
        failures.add(cause);
    }

    /** Adds a fault of this node's files or of an external service, if there is a reason for one. */
    public void failure(CauseKind kind, Optional<String> why, String title, String remedy) {
        why.ifPresent(reason -> failure(Cause.of(kind, "", title, reason, remedy)));
    }

    /** Adds a cause that explains a failure or warns of one. */
    public void explanation(Cause cause) {
        explanations.add(cause);
    }

    /** Adds what was seen of this node's proxies, and the failing steps that were worked out for names. */
    public void requestPaths(LocalProxyObservations seen, List<OverviewInput.OfName> found) {
        observations = seen;
        names.addAll(found);
    }

    /**
     * Adds another node.
     *
     * @param sidecar empty if nothing is known of it
     */
    public void peer(NodeName node, Optional<OfPeer> sidecar) {
        nodes.add(node);
        sidecar.ifPresent(known -> peers.put(node, known));
    }

    /** Sets what the user has to do in DNS about a node; an empty text for nothing. */
    public void nodeRemedy(Function<NodeName, String> remedy) {
        nodeRemedy = remedy;
    }

    /** Sets what is known of how quickly each node's Traefik answers. */
    public void edges(TraefikProbeRateLimiters known) {
        edges = Optional.of(known);
    }
}
