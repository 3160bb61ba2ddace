package org.bolabaden.outrider.core.report.overview;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.values.BackendId;
import org.bolabaden.outrider.core.health.verdicts.BackendHealth;
import org.bolabaden.outrider.core.health.verdicts.SuspectedPartition;
import org.bolabaden.outrider.core.plan.BackendsReceivingTraffic;
import org.bolabaden.outrider.core.plan.EventMutingRules;
import org.bolabaden.outrider.core.plan.Plan;
import org.bolabaden.outrider.support.events.Cause;
import org.bolabaden.outrider.support.events.RequestPathStep;

/**
 * All that one node knows at one moment, and all that its overview may read. Immutable.
 *
 * @param plan the desired services, with the table of all requested names
 * @param proxies the servers as they were read back from HAProxy
 * @param planned the registry, with its drains and maintenance windows
 * @param nodes all nodes, this one first
 * @param downSince since when backends are down, where an earlier process saw that first
 * @param failures the sources and appliers that keep failing, and what clients' results and checks hold against a
 *     service
 * @param diagnosed the explanations, without which the same names are not well
 */
public record NodeState(
        Instant now,
        Plan plan,
        Map<BackendId, BackendHealth> health,
        BackendsReceivingTraffic proxies,
        EventMutingRules planned,
        List<OverviewInput.OfNode> nodes,
        Optional<SuspectedPartition> isolation,
        Map<BackendId, Instant> downSince,
        List<Cause> failures,
        LocalProxyObservations proxyObservations,
        DiagnosedCauses diagnosed) {

    /** Returns this state with other diagnosed causes. */
    public NodeState with(DiagnosedCauses others) {
        return new NodeState(
                now, plan, health, proxies, planned, nodes, isolation, downSince, failures, proxyObservations, others);
    }

    /** Returns this state with other observations of request paths. */
    public NodeState withPaths(List<PathObservation> paths) {
        return new NodeState(
                now,
                plan,
                health,
                proxies,
                planned,
                nodes,
                isolation,
                downSince,
                failures,
                proxyObservations.with(paths),
                diagnosed);
    }

    OverviewInput.OfNode self() {
        return nodes.getFirst();
    }

    /**
     * Returns the steps that fail. An order says why a certificate is bad, so its words take the place of the
     * handshake's.
     */
    List<OverviewInput.OfName> faults() {
        Set<String> ordered = diagnosed.names().stream()
                .filter(NodeState::isOfCertificate)
                .map(name -> name.name().host())
                .collect(Collectors.toSet());
        return Stream.concat(
                        proxyObservations.faults().stream()
                                .filter(name -> !isOfCertificate(name)
                                        || !ordered.contains(name.name().host())),
                        diagnosed.names().stream())
                .toList();
    }

    private static boolean isOfCertificate(OverviewInput.OfName name) {
        return name.fault().step() == RequestPathStep.CERTIFICATE;
    }
}
