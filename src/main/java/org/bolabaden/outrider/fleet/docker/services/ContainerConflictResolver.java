package org.bolabaden.outrider.fleet.docker.services;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.config.registry.Registry;
import org.bolabaden.outrider.config.registry.Section;
import org.bolabaden.outrider.config.registry.values.NodeName;
import org.bolabaden.outrider.config.registry.values.ServiceName;
import org.bolabaden.outrider.fleet.docker.NodeContainers.NotReached;
import org.bolabaden.outrider.fleet.docker.PublishedService;
import org.bolabaden.outrider.fleet.holder.ElectionOutcome;
import org.bolabaden.outrider.fleet.ownership.Claim;
import org.bolabaden.outrider.fleet.ownership.ImplicitPool;
import org.bolabaden.outrider.fleet.ownership.NameOwners;
import org.bolabaden.outrider.fleet.ownership.Ownership;
import org.bolabaden.outrider.fleet.ownership.RejectedClaim;
import org.bolabaden.outrider.support.names.ClaimedHost;

/**
 * Settles conflicts over service names and ports between pools, which are the copies of one container across the nodes.
 * A service of services.yaml wins. A port then goes to its holder, and a name to the pool that has had it, or else to the older
 * one. The loser of a name gets a longer one, such as {@code PROJECT-NAME}; the loser of a port is not served.
 * {@link NameOwners} decides who gets a host name. Pure.
 */
public final class ContainerConflictResolver {
    private final Registry registry;
    private final Set<String> hosts;
    private final ElectionOutcome holdings;
    private final List<RejectedClaim> lost = new ArrayList<>();
    private final Map<Integer, String> ports = new HashMap<>();
    private final SortedMap<String, ContainerPool> named = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    private final List<NotReached> refused = new ArrayList<>();
    private final Map<String, String> withoutPort = new HashMap<>();

    private final List<TcpLabelConflict> takenByServices = new ArrayList<>();

    private ContainerConflictResolver(Registry registry, Ownership hostOwners, ElectionOutcome holdings) {
        this.holdings = holdings;
        this.registry = registry;
        this.hosts = Stream.concat(
                        hostOwners.served().stream().flatMap(List::stream),
                        hostOwners.refused().stream().map(RejectedClaim::claim))
                .filter(claim -> claim.source() == Claim.Source.TRAEFIK)
                .map(Claim::host)
                .map(ClaimedHost::text)
                .collect(Collectors.toSet());
        registry.services()
                .values()
                .forEach(service ->
                        service.port().ifPresent(port -> ports.put(port, service.name() + " of services.yaml")));
    }

    /**
     * Settles the conflicts between these containers.
     *
     * @param hostOwners the owners of the host names, by both kinds of label
     */
    public static ContainerConflictResolver of(
            Registry registry,
            Map<NodeName, List<PublishedService>> offers,
            Ownership hostOwners,
            ElectionOutcome holdings) {
        ContainerConflictResolver contest = new ContainerConflictResolver(registry, hostOwners, holdings);
        PublishedHosts owned = PublishedHosts.of(offers, hostOwners);
        contest.lost.addAll(owned.contested());
        contest.refused.addAll(owned.refused());
        List<ContainerPool> pools = contest.admitted(owned.offers());
        // Name the HTTP services first: their name is their host name, while a TCP service can be renamed in a
        // conflict.
        pools.stream()
                .filter(pool -> pools.stream().noneMatch(pool::hasMovedTo))
                .sorted(Comparator.comparing(
                                (ContainerPool pool) -> pool.offer().section() == Section.TCP)
                        .thenComparing(pool -> contest.formerName(pool.offer()).isEmpty()))
                .forEach(contest::enter);
        return contest;
    }

    /** Refuses the containers that the holders keep out, and returns the pools of the others. */
    private List<ContainerPool> admitted(Map<NodeName, List<PublishedService>> offers) {
        List<ContainerPool> pools = new ArrayList<>(ContainerPool.of(those(offers, Optional::isEmpty)));
        Map<NodeName, List<PublishedService>> out = those(offers, Optional::isPresent);
        for (ContainerPool pool : ContainerPool.of(out)) {
            ElectionOutcome.Refused why =
                    pool.members().getFirst().refusal(holdings).orElseThrow();
            if (!why.secondCopy()) {
                refuse(pool, why.reason());
                continue;
            }
            list(pool, why.reason());
            // Without any word of the holder the service stays, so that its port leads nowhere and keeps its name.
            if (pools.stream().noneMatch(other -> other.offer().isSameAs(pool.offer()))) {
                pools.add(pool);
            }
        }
        return pools;
    }

    private Map<NodeName, List<PublishedService>> those(
            Map<NodeName, List<PublishedService>> offers, Predicate<Optional<ElectionOutcome.Refused>> wanted) {
        Map<NodeName, List<PublishedService>> some = new TreeMap<>(offers);
        some.replaceAll((node, all) -> all.stream()
                .filter(offer -> wanted.test(new ContainerPool.Member(node, offer).refusal(holdings)))
                .toList());
        return some;
    }

    boolean admits(ContainerPool.Member member) {
        return member.refusal(holdings).isEmpty();
    }

    /** Returns the claims that lost a host name in a conflict between Traefik's labels and {@code outrider.http}. */
    public List<RejectedClaim> contested() {
        return List.copyOf(lost);
    }

    /** Returns the groups of containers that become services, by service name: HTTP before TCP, each sorted by name. */
    Map<ServiceName, ContainerPool> served() {
        Map<ServiceName, ContainerPool> served = new LinkedHashMap<>();
        named.entrySet().stream()
                .sorted(Comparator.comparing(one -> one.getValue().offer().section() == Section.TCP))
                .forEach(one -> served.put(new ServiceName(one.getKey()), one.getValue()));
        return served;
    }

    /** Returns the containers that become no service, with the reasons. */
    public List<NotReached> refused() {
        return List.copyOf(refused);
    }

    /** Returns why containers with {@code outrider.tcp} become no service, by their node and {@code PublishedService.key}. */
    public Map<String, String> withoutPort() {
        return Map.copyOf(withoutPort);
    }

    /**
     * Returns the running containers that do not get their port on this node.
     *
     * @param bound the ports that no other program has here
     */
    public List<TcpLabelConflict> takenPorts(Set<Integer> bound) {
        List<TcpLabelConflict> all = new ArrayList<>(takenByServices);
        named.forEach((name, pool) -> {
            int port = pool.offer().port();
            if (port > 0 && pool.runs() && !bound.contains(port)) {
                all.add(new TcpLabelConflict.ByProgram(name, port));
            }
        });
        return List.copyOf(all);
    }

    /** Returns the services whose copies on several nodes share the clients, although no label asks for that. */
    public List<ImplicitPool> unaskedPools() {
        return named.entrySet().stream()
                .filter(one -> one.getValue().runs() && !one.getValue().copies().isSaid())
                .map(one -> new ImplicitPool(
                        new ServiceName(one.getKey()),
                        one.getKey(),
                        one.getValue().nodes(),
                        ImplicitPool.Labels.OF_OUTRIDER))
                .filter(pool -> pool.nodes().size() > 1)
                .toList();
    }

    /** Returns the names of the services that the containers become. */
    public Set<String> names() {
        return Set.copyOf(named.keySet());
    }

    private void enter(ContainerPool pool) {
        PublishedService offer = pool.offer();
        if (offer.section() == Section.HTTP) {
            if (!isWritten(offer.name())) {
                named.put(offer.name(), pool);
            }
        } else if (isWritten(offer.name())) {
            refuse(pool, "services.yaml has a service of that name; rename one of the two, or remove the label");
        } else if (ports.containsKey(offer.port())) {
            refuse(
                    pool,
                    ports.get(offer.port())
                            + " already uses that port; choose another with outrider.tcp=OTHER_PORT:CONTAINER_PORT");
        } else {
            freeName(offer)
                    .ifPresentOrElse(
                            name -> {
                                named.put(name, pool);
                                ports.put(offer.port(), pool.description());
                            },
                            () -> refuse(
                                    pool, "other containers already use its service name; expected another" + " name"));
        }
    }

    private static Stream<String> possibleNames(PublishedService offer) {
        return Stream.of(
                offer.name(), offer.project().orElse("") + "-" + offer.name(), offer.name() + "-" + offer.port());
    }

    private Optional<String> formerName(PublishedService offer) {
        return holdings.at(offer.place())
                .map(ElectionOutcome.Holding::service)
                .filter(name -> possibleNames(offer).anyMatch(name::equals));
    }

    private Optional<String> freeName(PublishedService offer) {
        return Stream.concat(formerName(offer).stream(), possibleNames(offer))
                .filter(name -> PublishedService.isName(name)
                        && !named.containsKey(name)
                        && !isWritten(name)
                        && !hosts.contains(name.toLowerCase(Locale.ROOT)))
                .findFirst();
    }

    private boolean isWritten(String name) {
        return registry.services().values().stream().anyMatch(service -> service.isCalled(name));
    }

    private void list(ContainerPool pool, String reason) {
        pool.members().forEach(member -> withoutPort.put(member.key(), reason));
        refused.add(new NotReached(pool.description(), "port " + pool.offer().port(), reason));
    }

    private void refuse(ContainerPool pool, String reason) {
        list(pool, reason);
        if (pool.runs()) {
            takenByServices.add(new TcpLabelConflict.ByService(
                    pool.description(), pool.offer().port(), reason));
        }
    }
}
