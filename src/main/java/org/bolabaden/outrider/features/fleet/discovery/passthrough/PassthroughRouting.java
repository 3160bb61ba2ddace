package org.bolabaden.outrider.features.fleet.discovery.passthrough;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.bolabaden.outrider.features.fleet.traefik.PassthroughRouters;
import org.bolabaden.outrider.support.names.Endpoint;

/**
 * Decides this node's claims, leases and routers for the names that are passed through. Immutable and pure.
 *
 * <p>Routers and the report follow the leases that are on the disk, as {@link PassthroughLeases} needs to rule out
 * loops. New leases only go into {@link #toStore}, and count in the decision after they were saved.
 */
public final class PassthroughRouting {

    private static final long UNSEEN = -1;

    private final Optional<PassthroughRouteClassifier> classifier;
    private final Optional<PassthroughPlan> plan;
    private final Optional<PassthroughPlan.Outcome> outcome;
    private final PassthroughReport report;
    private final PassthroughStateFile.Content toStore;
    private final PassthroughObservedState observed;
    private final List<OneAtATimeRelay> relays;

    private PassthroughRouting(
            Optional<PassthroughRouteClassifier> classifier,
            List<PassthroughRoute> claims,
            List<PassthroughReservation> stopped,
            PassthroughPeers peers,
            PassthroughObservedState observed,
            Instant now) {
        PassthroughLeases stored = observed.stored().leases();
        this.classifier = classifier;
        this.observed = observed;
        this.report = new PassthroughReport(claims, stopped, stored);
        this.plan = classifier.map(own -> new PassthroughPlan(own, claims, peers));
        Optional<PassthroughPlan> acting =
                observed.orphaned() == OrphanedRouterStatus.PRESENT ? Optional.empty() : plan;
        this.outcome = acting.map(known -> known.outcome(stored, observed.portTests(), observed.listening()));
        this.relays = peers.relays().all().stream()
                .map(relay -> new OneAtATimeRelay(
                        relay.name(), relay.links(), acting.flatMap(known -> known.turn(relay.name()))))
                .toList();
        // Without a directory for Traefik there is no router file, and so no router to wait for.
        long loaded =
                classifier.filter(PassthroughRouteClassifier::writesRouters).isPresent()
                        ? observed.loaded().orElse(UNSEEN)
                        : stored.retired();
        Optional<PassthroughPlan> leasing = observed.orphaned() == OrphanedRouterStatus.NONE ? plan : Optional.empty();
        this.toStore = leasing.map(known -> new PassthroughStateFile.Content(
                        stored.next(known.input(loaded), now),
                        observed.portTests().trusting()))
                .orElse(observed.stored());
    }

    /**
     * Decides from this node's names and those of the fleet.
     *
     * @param classifier the names of this node's Traefik; empty until it was read, and nothing changes so long
     */
    public static PassthroughRouting decide(
            Optional<PassthroughRouteClassifier> classifier,
            PassthroughReport ranked,
            PassthroughPeers peers,
            PassthroughObservedState observed,
            Instant now) {
        List<PassthroughRoute> claims = classifier
                .map(own -> ranked.dated(own.claims(), PassthroughRoute::since).stream()
                        .map(route -> isDown(route, own, observed)
                                        || peers.unavailable().isDrained(peers.self(), route.name())
                                ? route.down()
                                : route)
                        .toList())
                .orElse(ranked.claims());
        return new PassthroughRouting(classifier, claims, ranked.stopped(), peers, observed, now);
    }

    private static boolean isDown(
            PassthroughRoute route, PassthroughRouteClassifier own, PassthroughObservedState observed) {
        List<Endpoint> containers = own.containers(route.name());
        return !containers.isEmpty() && observed.down().containsAll(containers);
    }

    /** Returns false until this node's Traefik was read. Its router file stays as it is so long. */
    public boolean isDecided() {
        return classifier.isPresent();
    }

    /** Returns the routers for Traefik; empty if it is to have no such file. */
    public Optional<PassthroughRouters> routers() {
        boolean ending = !observed.stored().leases().ending().isEmpty();
        boolean hasPeers = plan.filter(PassthroughPlan::hasPeers).isPresent();
        return outcome.map(PassthroughPlan.Outcome::routers)
                .filter(routers -> ending || (hasPeers && !routers.isEmpty()));
    }

    /** Returns for each passthrough name where this node sends its connections, or why it cannot. */
    public List<PassthroughStatus> names() {
        return outcome.map(PassthroughPlan.Outcome::names).orElse(List.of());
    }

    /** Returns the copies of each passthrough name that this node is to serve. */
    public List<PassthroughCopies> copies() {
        return outcome.map(PassthroughPlan.Outcome::copies).orElse(List.of());
    }

    /** Returns the relays for HAProxy, each with its turn. */
    public List<OneAtATimeRelay> relays() {
        return relays;
    }

    /** Returns why some connections for the name at this node would outlast a change of turn; empty if none would. */
    public Optional<String> whyLasting(PassthroughName name) {
        return outcome.map(known -> known.lasting().get(name));
    }

    /** Returns what this node tells its peers: its names, and the leases that it asks for and grants. */
    public PassthroughReport report() {
        return report;
    }

    /** Returns what has to be on the disk before the next decision. */
    public PassthroughStateFile.Content toStore() {
        return toStore;
    }

    /** Returns true if each entry point to which this node would pass connections has passed its test. */
    public boolean isTested() {
        return plan.filter(known -> observed.portTests()
                        .trusting()
                        .containsAll(known.requests().keySet()))
                .isPresent();
    }

    /** Returns the leases that the owners remember of this node, brought up to date; empty if they remember none. */
    Optional<PassthroughStateFile.Content> recalled(Instant now) {
        return plan.map(known -> known.input(UNSEEN)).flatMap(input -> {
            PassthroughLeases leases = PassthroughLeases.recalled(input);
            return leases.requested().isEmpty()
                    ? Optional.empty()
                    : Optional.of(new PassthroughStateFile.Content(
                            leases.next(input, now), observed.portTests().trusting()));
        });
    }

    /** Returns the connections to test; empty until Traefik was read. */
    Optional<PassthroughPlan> plan() {
        return plan;
    }

    /** Returns this node's routers that are not passed through. */
    public List<LocalOnlyTcpRouter> kept() {
        return Stream.concat(classifier.stream().flatMap(own -> own.kept().stream()), observed.udp().stream())
                .toList();
    }

    /** Returns true if that HTTP router's connections are passed through, or {@link #kept} says why not. */
    public boolean hasJudged(String httpRouter) {
        return classifier.filter(own -> own.hasJudged(httpRouter)).isPresent();
    }
}
