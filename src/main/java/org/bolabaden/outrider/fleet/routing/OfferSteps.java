package org.bolabaden.outrider.fleet.routing;

import java.net.InetAddress;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.bolabaden.outrider.config.registry.Configuration;
import org.bolabaden.outrider.config.registry.DiscoverySettings;
import org.bolabaden.outrider.config.registry.NodeName;
import org.bolabaden.outrider.fleet.discovery.OwnOffers;
import org.bolabaden.outrider.fleet.discovery.PassedNames;
import org.bolabaden.outrider.fleet.discovery.offers.NodeOffers;
import org.bolabaden.outrider.fleet.discovery.passthrough.ClaimAges;
import org.bolabaden.outrider.fleet.discovery.passthrough.OwnNames;
import org.bolabaden.outrider.fleet.docker.ContainerStates;
import org.bolabaden.outrider.fleet.docker.NodeContainers;
import org.bolabaden.outrider.fleet.docker.PublishedService;
import org.bolabaden.outrider.fleet.gone.GoneLedger;
import org.bolabaden.outrider.fleet.gone.MissingName;

/** The steps of {@link FleetRouting} that find what each node offers, and what it has ceased to offer. Pure. */
record OfferSteps(FleetFacts facts, RoutingMemory memory, Configuration files, Members members, StepResults steps) {

    record Offers(FleetOffers all, FleetAges ages) {}

    OwnOffers own() {
        return memory.own.after(
                facts.own().traefik(), files, resolved(), facts.links().links(), kept(), facts.now());
    }

    ClaimAges passedAges(Optional<OwnNames> ownNames) {
        return ownNames.map(names -> memory.passedAges.after(names, kept(), facts.now()))
                .orElse(memory.passedAges);
    }

    Optional<OwnNames> ownNames() {
        return facts.own()
                .traefik()
                .map(reading -> steps.of(
                        OwnNames.class,
                        List.of(reading.config(), reading.version(), reading.edge(), files, resolved()),
                        () -> PassedNames.own(reading, files, resolved())));
    }

    Offers offers(OwnOffers own, ClaimAges passedAges) {
        Map<NodeName, Instant> dead = facts.links().dead();
        List<PublishedService> containers = ownContainers();
        List<Object> expired = List.of(
                memory.offers.overdue(facts.now()),
                FleetAges.longDead(dead, facts.now()),
                memory.ages.recent(facts.now()));
        List<Object> inputs =
                List.of(members, facts.peers(), own.offers(), passedAges.offers(), containers, dead, expired);
        return steps.of(Offers.class, inputs, () -> {
            Optional<NodeOffers> routes = own.offers().map(said -> said.with(passedAges.offers()));
            FleetAges ages = memory.ages.hearing(facts.peers(), memory.offers, members.self(), dead, facts.now());
            FleetOffers all = ages.restored(
                    memory.offers.after(members, facts.peers(), routes, containers, facts.now()), members.self());
            return new Offers(all, ages.telling(all, members.self(), facts.now()));
        });
    }

    /** Until Docker has answered, the containers that an earlier process knew count. */
    private List<PublishedService> ownContainers() {
        if (files.settings().discovery().flatMap(DiscoverySettings::docker).isEmpty()) {
            return List.of();
        }
        List<PublishedService> last = memory.offers.containersOf(members.self());
        return facts.own()
                .docker()
                .map(docker -> docker.offersWith(last, kept()))
                .orElse(last);
    }

    GoneLedger ledger(OwnOffers own, ClaimAges passedAges, FleetOffers offers) {
        NodeName self = members.self();
        GoneMemory last = memory.gone;
        List<PublishedService> containers = offers.containersOf(self);
        Optional<ContainerStates> docker = facts.own().docker().flatMap(NodeContainers::states);
        boolean asksDocker =
                files.settings().discovery().flatMap(DiscoverySettings::docker).isPresent();
        List<Object> routes = List.of(
                own.offers(),
                own.isRead(),
                own.history().missed(),
                own.history().emptied());
        List<Object> passed = List.of(memory.passedAges, passedAges);
        List<Object> before = List.of(last.ledger(), last.names(), last.expired(facts.now()));
        List<Object> inputs =
                List.of(members, facts.peers().gone(), routes, passed, containers, docker, asksDocker, before);
        return steps.of(GoneLedger.class, inputs, () -> {
            List<MissingName> missing = last.own(
                            self, own, memory.passedAges, passedAges, containers, docker, asksDocker)
                    .after(last.ledger().of(self), facts.now());
            return last.ledger()
                    .after(self, missing, members.peers(), facts.peers().gone());
        });
    }

    /** Returns the ids of this node's stopped names that stay among its offers beyond ten minutes. */
    private Set<String> kept() {
        Set<String> kept = new HashSet<>(memory.gone.kept(members.self()));
        kept.addAll(memory.holders.kept());
        return kept;
    }

    private Map<String, List<InetAddress>> resolved() {
        return facts.links().hops().resolved();
    }
}
