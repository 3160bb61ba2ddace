package org.bolabaden.outrider.features.fleet.holders;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.bolabaden.outrider.core.config.routes.CopyPolicy;
import org.bolabaden.outrider.features.fleet.ownership.ClaimedPlace;
import org.bolabaden.outrider.features.fleet.ownership.RouteClaim;
import org.bolabaden.outrider.support.names.ClaimedHost;

/**
 * Tells from which hosts a container of this node has to be kept, also before Traefik has seen it. Pure.
 *
 * <p>A claim begins with a router in Traefik, which is too late for the first requests. So a container that the step
 * does not know yet is judged as if it had made its claim.
 */
public final class HolderAdmission {
    private final HolderStep step;
    private final HolderOutcome outcome;
    private final Map<String, List<HolderRecord>> byHost;

    /**
     * What one router of a container asks for at one host.
     *
     * @param router with its provider
     * @param rule restricted to the host; empty for a TCP router
     */
    public record Request(ClaimedHost host, String router, String rule, String project, CopyPolicy copyPolicy) {}

    /** The outcome is that of the step, with the pauses between two turns. */
    public HolderAdmission(HolderStep step, HolderOutcome outcome) {
        this.step = step;
        this.outcome = outcome;
        this.byHost = step.holders()
                .filter(holder -> !holder.place().isByOwnLabel())
                .collect(Collectors.groupingBy(holder -> holder.place().host()));
    }

    /** Returns true if the step refuses a claim that it knows. */
    public boolean refuses(Request request) {
        ApplicationId application = new ApplicationId(request.router(), Optional.of(request.project()));
        return recordsFor(candidate(request)).stream()
                .anyMatch(holder -> step.candidates()
                        .at(holder.place())
                        .filter(own -> own.node().equals(step.fleet().self())
                                && own.id().application().hasProjectOf(application))
                        .anyMatch(own -> withholds(holder, own)));
    }

    /** Returns true if the step would refuse the claim. */
    public boolean wouldRefuse(Request request) {
        HolderCandidate candidate = candidate(request);
        List<HolderRecord> records = recordsFor(candidate);
        return records.isEmpty()
                ? request.copyPolicy().isSingle() && awaitsRecords()
                : records.stream()
                        .anyMatch(holder ->
                                withholds(holder, candidate) && !step.stored().passesOn(holder, candidate));
    }

    /** Returns true while the peers may know of holders that this node has missed. */
    private boolean awaitsRecords() {
        return step.stored().mayHaveMissedAHolder();
    }

    /** Returns true while a peer that has neither answered nor failed to may know of a successor to a holder here. */
    public boolean awaitsFirstAnswers() {
        return awaitsRecords() && !step.fleet().hasAskedAll() && mayLoseAHost();
    }

    /** Returns true if another node could take over a host of this node while it is off. */
    public boolean mayLoseAHost() {
        return !step.fleet().peers().isEmpty()
                && byHost.values().stream()
                        .flatMap(List::stream)
                        .anyMatch(holder -> holder.copyPolicy().isSingle()
                                && holder.node().equals(step.fleet().self()));
    }

    private boolean withholds(HolderRecord holder, HolderCandidate own) {
        return step.refuses(holder, own) || step.mayBeReplaced(holder) || standsByWithClientCertificates(holder, own);
    }

    /** No router of Outrider's can outrank an HTTP router that asks for client certificates. */
    private boolean standsByWithClientCertificates(HolderRecord holder, HolderCandidate own) {
        return holder.place().kind() == ClaimedPlace.Kind.PASSED
                && own.claim().source() != RouteClaim.Source.TCP_ROUTER
                && outcome.at(holder.place())
                        .filter(decision -> decision.copyPolicy().standsIn())
                        .flatMap(HolderOutcome.Decision::turn)
                        .filter(turn -> !turn.isAt(own.node()))
                        .isPresent();
    }

    /** Whether a router's connections are passed through depends on TLS options, which its labels may not name. */
    private List<HolderRecord> recordsFor(HolderCandidate candidate) {
        return byHost.getOrDefault(candidate.place().host(), List.of()).stream()
                .filter(holder -> holder.place().kind() == ClaimedPlace.Kind.PASSED
                        || holder.place().equals(candidate.place())
                        || (holder.copyPolicy().isSingle() && holder.hasRouterOf(candidate)))
                .toList();
    }

    private HolderCandidate candidate(Request request) {
        RouteClaim claim = new RouteClaim(
                request.host(),
                0,
                step.fleet().self(),
                request.router(),
                RouteClaim.Requester.router(RouteClaim.Source.TRAEFIK, request.router(), request.router()),
                new RouteClaim.Requests(request.rule(), false, false, Map.of()),
                RouteClaim.AccessControl.NONE,
                request.copyPolicy(),
                RouteClaim.Sharing.SHARED,
                Instant.MAX,
                Optional.empty());
        return new HolderCandidate(
                claim,
                new ApplicationCopyId(
                        claim.node(), new ApplicationId(request.router(), Optional.of(request.project()))),
                HolderCandidate.Presence.RUNS,
                Optional.empty(),
                Optional.empty());
    }
}
