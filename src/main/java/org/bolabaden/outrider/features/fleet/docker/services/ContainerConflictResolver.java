package org.bolabaden.outrider.features.fleet.docker.services;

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
import org.bolabaden.outrider.core.config.Registry;
import org.bolabaden.outrider.core.config.RegistrySection;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.core.config.values.ServiceName;
import org.bolabaden.outrider.features.fleet.docker.LocalPublishedServices.NotReached;
import org.bolabaden.outrider.features.fleet.docker.PublishedPortService;
import org.bolabaden.outrider.features.fleet.holders.HolderOutcome;
import org.bolabaden.outrider.features.fleet.ownership.HostNameOwnership;
import org.bolabaden.outrider.features.fleet.ownership.HostNameOwnershipRules;
import org.bolabaden.outrider.features.fleet.ownership.RejectedHostNameClaim;
import org.bolabaden.outrider.features.fleet.ownership.RouteClaim;
import org.bolabaden.outrider.support.names.ClaimedHost;

/**
 * Settles conflicts over service names and ports between pools, which are the copies of one container across the nodes.
 * A service of services.yaml wins. A port then goes to its holder, and a name to the pool that has had it, or else to
 * the older one. The loser of a name gets a longer one, such as {@code PROJECT-NAME}; the loser of a port is not
 * served. {@link HostNameOwnershipRules} decides who gets a host name. Pure.
 */
public final class ContainerConflictResolver {
    private final Registry registry;
    private final Set<String> hosts;
    private final HolderOutcome holders;
    private final List<RejectedHostNameClaim> lost = new ArrayList<>();
    private final Map<Integer, String> ports = new HashMap<>();
    private final SortedMap<String, ContainerPool> named = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    private final List<NotReached> refused = new ArrayList<>();
    private final Map<String, String> withoutPort = new HashMap<>();

    private final List<TcpLabelConflict> takenByServices = new ArrayList<>();

    private ContainerConflictResolver(Registry registry, HostNameOwnership hostOwners, HolderOutcome holders) {
        this.holders = holders;
        this.registry = registry;
        this.hosts = Stream.concat(
                        hostOwners.served().stream().flatMap(List::stream),
                        hostOwners.refused().stream().map(RejectedHostNameClaim::claim))
                .filter(claim -> claim.source() == RouteClaim.Source.TRAEFIK)
                .map(RouteClaim::host)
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
            Map<NodeName, List<PublishedPortService>> publishedByNode,
            HostNameOwnership hostOwners,
            HolderOutcome holders) {
        ContainerConflictResolver conflicts = new ContainerConflictResolver(registry, hostOwners, holders);
        HttpLabelHostOwners owned = HttpLabelHostOwners.of(publishedByNode, hostOwners);
        conflicts.lost.addAll(owned.contested());
        conflicts.refused.addAll(owned.refused());
        List<ContainerPool> pools = conflicts.admitted(owned.publishedByNode());
        // Name the HTTP services first: their name is their host name, while a TCP service can be renamed in a
        // conflict.
        pools.stream()
                .filter(pool -> pools.stream().noneMatch(pool::hasMovedTo))
                .sorted(Comparator.comparing(
                                (ContainerPool pool) -> pool.published().section() == RegistrySection.TCP)
                        .thenComparing(
                                pool -> conflicts.formerName(pool.published()).isEmpty()))
                .forEach(conflicts::enter);
        return conflicts;
    }

    /** Refuses the containers that the holders keep out, and returns the pools of the others. */
    private List<ContainerPool> admitted(Map<NodeName, List<PublishedPortService>> publishedByNode) {
        List<ContainerPool> pools = new ArrayList<>(ContainerPool.of(those(publishedByNode, Optional::isEmpty)));
        Map<NodeName, List<PublishedPortService>> out = those(publishedByNode, Optional::isPresent);
        for (ContainerPool pool : ContainerPool.of(out)) {
            HolderOutcome.Refused refusal =
                    pool.copies().getFirst().refusal(holders).orElseThrow();
            if (!refusal.secondCopy()) {
                refuse(pool, refusal.reason());
                continue;
            }
            list(pool, refusal.reason());
            // Without any word of the holder the service stays, so that its port leads nowhere and keeps its name.
            if (pools.stream().noneMatch(other -> other.published().isSameAs(pool.published()))) {
                pools.add(pool);
            }
        }
        return pools;
    }

    private Map<NodeName, List<PublishedPortService>> those(
            Map<NodeName, List<PublishedPortService>> publishedByNode,
            Predicate<Optional<HolderOutcome.Refused>> filter) {
        Map<NodeName, List<PublishedPortService>> some = new TreeMap<>(publishedByNode);
        some.replaceAll((node, all) -> all.stream()
                .filter(published -> filter.test(new ContainerPool.Copy(node, published).refusal(holders)))
                .toList());
        return some;
    }

    boolean admits(ContainerPool.Copy copy) {
        return copy.refusal(holders).isEmpty();
    }

    /** Returns the claims that lost a host name in a conflict between Traefik's labels and {@code outrider.http}. */
    public List<RejectedHostNameClaim> contested() {
        return List.copyOf(lost);
    }

    /** Returns the groups of containers that become services, by service name: HTTP before TCP, each sorted by name. */
    Map<ServiceName, ContainerPool> served() {
        Map<ServiceName, ContainerPool> served = new LinkedHashMap<>();
        named.entrySet().stream()
                .sorted(Comparator.comparing(one -> one.getValue().published().section() == RegistrySection.TCP))
                .forEach(one -> served.put(new ServiceName(one.getKey()), one.getValue()));
        return served;
    }

    /** Returns the containers that become no service, with the reasons. */
    public List<NotReached> refused() {
        return List.copyOf(refused);
    }

    /**
     * Returns why containers with {@code outrider.tcp} become no service, by their node and
     * {@code PublishedPortService.key}.
     */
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
            int port = pool.published().port();
            if (port > 0 && pool.runs() && !bound.contains(port)) {
                all.add(new TcpLabelConflict.ByProgram(name, port));
            }
        });
        return List.copyOf(all);
    }

    /** Returns the names of the services that the containers become. */
    public Set<String> names() {
        return Set.copyOf(named.keySet());
    }

    private void enter(ContainerPool pool) {
        PublishedPortService published = pool.published();
        if (published.section() == RegistrySection.HTTP) {
            if (!isWritten(published.name())) {
                named.put(published.name(), pool);
            }
        } else if (isWritten(published.name())) {
            refuse(pool, "services.yaml has a service of that name; rename one of the two, or remove the label");
        } else if (ports.containsKey(published.port())) {
            refuse(
                    pool,
                    ports.get(published.port())
                            + " already uses that port; choose another with outrider.tcp=OTHER_PORT:CONTAINER_PORT");
        } else {
            freeName(published)
                    .ifPresentOrElse(
                            name -> {
                                named.put(name, pool);
                                ports.put(published.port(), pool.description());
                            },
                            () -> refuse(
                                    pool, "other containers already use its service name; expected another" + " name"));
        }
    }

    private static Stream<String> possibleNames(PublishedPortService published) {
        return Stream.of(
                published.name(),
                published.project().orElse("") + "-" + published.name(),
                published.name() + "-" + published.port());
    }

    private Optional<String> formerName(PublishedPortService published) {
        return holders.at(published.place())
                .map(HolderOutcome.Decision::service)
                .filter(name -> possibleNames(published).anyMatch(name::equals));
    }

    private Optional<String> freeName(PublishedPortService published) {
        return Stream.concat(formerName(published).stream(), possibleNames(published))
                .filter(name -> PublishedPortService.isName(name)
                        && !named.containsKey(name)
                        && !isWritten(name)
                        && !hosts.contains(name.toLowerCase(Locale.ROOT)))
                .findFirst();
    }

    private boolean isWritten(String name) {
        return registry.services().values().stream().anyMatch(service -> service.isCalled(name));
    }

    private void list(ContainerPool pool, String reason) {
        pool.copies().forEach(copy -> withoutPort.put(copy.key(), reason));
        refused.add(
                new NotReached(pool.description(), "port " + pool.published().port(), reason));
    }

    private void refuse(ContainerPool pool, String reason) {
        list(pool, reason);
        if (pool.runs()) {
            takenByServices.add(new TcpLabelConflict.ByService(
                    pool.description(), pool.published().port(), reason));
        }
    }
}
