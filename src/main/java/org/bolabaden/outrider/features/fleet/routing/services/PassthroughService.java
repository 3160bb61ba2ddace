package org.bolabaden.outrider.features.fleet.routing.services;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import org.bolabaden.outrider.core.config.Backend;
import org.bolabaden.outrider.core.config.BackendTls;
import org.bolabaden.outrider.core.config.Registry;
import org.bolabaden.outrider.core.config.RegistrySection;
import org.bolabaden.outrider.core.config.Service;
import org.bolabaden.outrider.core.config.ServiceTurn;
import org.bolabaden.outrider.core.config.checks.HealthCheckDefinition;
import org.bolabaden.outrider.core.config.values.BackendId;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.core.config.values.ServiceName;
import org.bolabaden.outrider.core.config.values.Weight;
import org.bolabaden.outrider.core.plan.PassedSite;
import org.bolabaden.outrider.features.fleet.discovery.passthrough.PassthroughCopies;
import org.bolabaden.outrider.features.fleet.holders.HolderOutcome;
import org.bolabaden.outrider.features.fleet.ownership.ClaimedPlace;
import org.bolabaden.outrider.support.events.Cause;
import org.bolabaden.outrider.support.events.CauseKind;
import org.bolabaden.outrider.support.names.Endpoint;

/**
 * A passthrough name in the form of a service, so that {@code status}, {@code explain} and drains know it. No proxy
 * gets this service, and its backends are not checked: their states are those of the copies.
 *
 * @param service has one backend for each copy, in the same order
 */
public record PassthroughService(Service service, PassthroughCopies copies) implements PassedSite {
    /**
     * Names the passthrough names.
     *
     * @param running the other services, whose names are taken
     */
    public static List<PassthroughService> all(
            List<PassthroughCopies> names, Registry running, NodeName self, HolderOutcome holders) {
        return names.stream()
                .flatMap(copies -> copies.name().serviceNames().stream()
                        .filter(name -> running.service(name).isEmpty())
                        .limit(1)
                        .map(name -> of(name, copies, self, running.discovery().schedule(), holders)))
                .toList();
    }

    private static PassthroughService of(
            ServiceName name,
            PassthroughCopies copies,
            NodeName self,
            HealthCheckDefinition.Schedule schedule,
            HolderOutcome holders) {
        int port = copies.name().port();
        List<Backend> backends = copies.all().stream()
                .map(copy -> {
                    Endpoint place = new Endpoint(copy.node().value(), port);
                    return new Backend(
                            new BackendId(name, place),
                            copy.node(),
                            place,
                            copy.node().equals(self),
                            Weight.DEFAULT,
                            Optional.empty(),
                            BackendTls.DEFAULT,
                            new HealthCheckDefinition.Tcp(schedule));
                })
                .toList();
        Optional<ServiceTurn> turn =
                holders.at(ClaimedPlace.passthrough(copies.name().host(), port)).flatMap(HolderOutcome.Decision::turn);
        return new PassthroughService(
                Service.ofContainers(name, RegistrySection.TCP, OptionalInt.of(port), backends, copies.copyPolicy())
                        .with(copies.copyPolicy(), turn, backends),
                copies);
    }

    @Override
    public String host() {
        return copies.name().host();
    }

    @Override
    public int port() {
        return copies.name().port();
    }

    @Override
    public Map<Backend, PassthroughCopies.Copy> byBackend() {
        Map<Backend, PassthroughCopies.Copy> states = new LinkedHashMap<>();
        for (int at = 0; at < copies.all().size(); at++) {
            states.put(service.backends().get(at), copies.all().get(at));
        }
        return states;
    }

    /** Returns true if this node sends the name's connections to another node. */
    public boolean isPassedOn() {
        return byBackend().entrySet().stream()
                .anyMatch(copy -> !copy.getKey().local() && copy.getValue().serves());
    }

    @Override
    public boolean isCalled(String text) {
        return service.isCalled(text)
                || copies.name().host().equalsIgnoreCase(text)
                || copies.name().toString().equalsIgnoreCase(text);
    }

    /** Returns the cause if this node's copy serves beside the one that has the turn. */
    public Optional<Cause> outOfTurn() {
        return copies.outOfTurn()
                .map(why -> Cause.ofService(
                        CauseKind.COPIES,
                        service.name().value(),
                        copies.name().host() + " may be served by two copies at a time",
                        why,
                        "Stop one of the copies, or fix the reported routing problem."));
    }

    /** Returns the cause if no node has all paths of the host. */
    public Optional<Cause> split() {
        return copies.split()
                .map(
                        why -> Cause.ofService(
                                CauseKind.SPLIT_HOST,
                                service.name().value(),
                                "the paths of " + copies.name().host() + " are served by different nodes",
                                why
                                        + "; with client certificates, the whole TLS connection goes to one node, whatever the"
                                        + " path",
                                "Run all containers of this host on the same nodes, or give each part a host name of its own."));
    }
}
