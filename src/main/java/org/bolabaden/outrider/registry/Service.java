package org.bolabaden.outrider.registry;

import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Stream;

/**
 * What users ask any node for.
 *
 * @param name unique in the registry, over both sections
 * @param section where the file has it
 * @param aliases further host names ({@code http} only)
 * @param port the port that the proxies bind ({@code tcp} only)
 * @param balance how a pool is used
 * @param cache what the edge may cache ({@code http} only)
 * @param primary how the one backend is found that may have its sessions; empty: all of them are a pool
 * @param dependsOn the services without which this one cannot work: names in the registry, no cycle
 * @param maintenance when trouble with it is expected
 * @param backends in the file's order, ids unique
 * @param readsOf the service whose replicas these backends are, where one is; empty: it is a service of its own
 * @param ownBinds those of the backends at whose port the HAProxy beside us would listen, and so connect to itself
 * @param middlewares what each request passes first in Traefik ({@code http} only); empty: nobody said
 * @param route how it is reached where containers' labels gave it to Traefik; empty: its backends are written down
 * @param site what the edge does for it
 */
public record Service(
        ServiceName name,
        Section section,
        List<String> aliases,
        OptionalInt port,
        Balance balance,
        Optional<CachePolicy> cache,
        Optional<PrimarySource> primary,
        List<ServiceName> dependsOn,
        List<MaintenanceWindow> maintenance,
        List<Backend> backends,
        Optional<ServiceName> readsOf,
        List<BackendId> ownBinds,
        Optional<List<String>> middlewares,
        Optional<DiscoveredRoute> route,
        Site site) {
    public Service {
        ownBinds = List.copyOf(ownBinds);
        aliases = List.copyOf(aliases);
        dependsOn = List.copyOf(dependsOn);
        maintenance = List.copyOf(maintenance);
        backends = List.copyOf(backends);
        middlewares = middlewares.map(List::copyOf);
    }

    /** One whose traffic is passed on as it comes. */
    public Service(
            ServiceName name,
            Section section,
            List<String> aliases,
            OptionalInt port,
            Balance balance,
            Optional<CachePolicy> cache,
            Optional<PrimarySource> primary,
            List<ServiceName> dependsOn,
            List<MaintenanceWindow> maintenance,
            List<Backend> backends,
            Optional<ServiceName> readsOf,
            List<BackendId> ownBinds,
            Optional<List<String>> middlewares,
            Optional<DiscoveredRoute> route) {
        this(
                name,
                section,
                aliases,
                port,
                balance,
                cache,
                primary,
                dependsOn,
                maintenance,
                backends,
                readsOf,
                ownBinds,
                middlewares,
                route,
                Site.PLAIN);
    }

    /** The names and patterns that it answers for; of a tcp service, by SNI. */
    public List<HostPattern> hosts() {
        List<String> own = section == Section.HTTP && site.reach().hosts().isEmpty()
                ? List.of(name.value())
                : site.reach().hosts();
        if (own.size() == 1 && aliases.isEmpty() && site.changes().redirects().isEmpty()) {
            return List.of(new HostPattern(own.getFirst()));
        }
        return Stream.concat(
                        Stream.concat(own.stream(), aliases.stream()),
                        site.changes().formerHosts())
                .map(HostPattern::new)
                .distinct()
                .toList();
    }

    /** What is spoken to its backends. */
    public WireProtocol wire() {
        return backends.isEmpty() ? WireProtocol.PLAIN : backends.getFirst().wire();
    }

    /** The same, with backends at whose port HAProxy would listen. */
    public Service at(List<BackendId> own) {
        return new Service(
                name,
                section,
                aliases,
                port,
                balance,
                cache,
                primary,
                dependsOn,
                maintenance,
                backends,
                readsOf,
                own,
                middlewares,
                route,
                site);
    }

    /** The Redis Sentinels that tell its primary; empty: none do. */
    public Optional<SentinelSettings> sentinel() {
        return primary.filter(PrimarySource.Sentinels.class::isInstance)
                .map(source -> ((PrimarySource.Sentinels) source).settings());
    }

    /** Whether that is its name or a host of which it has all paths; case does not matter. */
    public boolean isCalled(String text) {
        return name.value().equalsIgnoreCase(text)
                || (site.reach().paths().isEmpty() && aliases.stream().anyMatch(text::equalsIgnoreCase))
                || (section == Section.HTTP
                        && site.reach().paths().isEmpty()
                        && site.reach().hosts().stream().anyMatch(text::equalsIgnoreCase));
    }

    /** Whether one of the backends runs on this node: then that one serves while healthy, and peers are the fallback. */
    public boolean hasLocal() {
        return backends.stream().anyMatch(Backend::local);
    }

    @Override
    public String toString() {
        return name + " (" + section.key() + ", " + backends.size() + " backends)";
    }
}
