package org.bolabaden.outrider.core.config;

import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.routes.CopyPolicy;
import org.bolabaden.outrider.core.config.routes.DiscoveredRoute;
import org.bolabaden.outrider.core.config.values.BackendId;
import org.bolabaden.outrider.core.config.values.HostPattern;
import org.bolabaden.outrider.core.config.values.MaintenanceWindow;
import org.bolabaden.outrider.core.config.values.ServiceName;

/**
 * A service of the registry, which clients can reach through any node.
 *
 * @param name unique in the registry, across both sections
 * @param section the section of services.yaml that has the service
 * @param aliases further host names ({@code http} only)
 * @param port the port that the proxies bind ({@code tcp} only)
 * @param balance how traffic is spread over the pool
 * @param cache what the proxy may cache ({@code http} only)
 * @param primary how the single backend that gets all sessions is found; if empty, the backends are a pool
 * @param dependsOn the services that this one needs, by their names in the registry and without a cycle
 * @param maintenance the service's maintenance windows
 * @param backends in the file's order, with unique ids
 * @param readsOf for a read pool, the service whose replicas are its backends; empty for an ordinary service
 * @param ownBinds the backends on whose port the local HAProxy would listen, so that it would connect to itself
 * @param middlewares the Traefik middlewares that each request passes first ({@code http} only); empty if not
 *     configured
 * @param route the route of a service that was discovered in container labels; empty if its backends are configured
 * @param site what the proxy does for the service besides forwarding
 * @param copyPolicy how the backends share the clients, as far as containers' labels say
 * @param turn the copy that the fleet has chosen; empty for a pool, and where this node's checks choose
 * @param namesBalance whether services.yaml asks for the balance, and does not leave it at its default
 * @param standbys whether the check chooses the backends by their role; empty if no file says so
 * @param actions what services.yaml switches on or off for a backend of a hand-written haproxy.cfg
 */
public record Service(
        ServiceName name,
        RegistrySection section,
        List<String> aliases,
        OptionalInt port,
        BalanceAlgorithm balance,
        Optional<CachePolicy> cache,
        Optional<PrimaryDetectionMethod> primary,
        List<ServiceName> dependsOn,
        List<MaintenanceWindow> maintenance,
        List<Backend> backends,
        Optional<ServiceName> readsOf,
        List<BackendId> ownBinds,
        Optional<List<String>> middlewares,
        Optional<DiscoveredRoute> route,
        Site site,
        CopyPolicy copyPolicy,
        Optional<ServiceTurn> turn,
        boolean namesBalance,
        Optional<Boolean> standbys,
        ActionChoices actions) {

    public Service {
        ownBinds = List.copyOf(ownBinds);
        aliases = List.copyOf(aliases);
        dependsOn = List.copyOf(dependsOn);
        maintenance = List.copyOf(maintenance);
        backends = List.copyOf(backends);
        middlewares = middlewares.map(List::copyOf);
    }

    /** Creates a service whose copies share the clients as its route says, if it has one. */
    public Service(
            ServiceName name,
            RegistrySection section,
            List<String> aliases,
            OptionalInt port,
            BalanceAlgorithm balance,
            Optional<CachePolicy> cache,
            Optional<PrimaryDetectionMethod> primary,
            List<ServiceName> dependsOn,
            List<MaintenanceWindow> maintenance,
            List<Backend> backends,
            Optional<ServiceName> readsOf,
            List<BackendId> ownBinds,
            Optional<List<String>> middlewares,
            Optional<DiscoveredRoute> route,
            Site site) {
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
                site,
                route.map(DiscoveredRoute::copyPolicy).orElse(CopyPolicy.UNSAID),
                Optional.empty(),
                false,
                Optional.empty(),
                ActionChoices.NONE);
    }

    /** Creates a service for containers on several nodes, with nothing but their addresses. */
    public static Service ofContainers(
            ServiceName name,
            RegistrySection section,
            OptionalInt port,
            List<Backend> backends,
            CopyPolicy copyPolicy) {
        return ofContainers(name, section, port, backends, copyPolicy, false);
    }

    public static Service ofContainers(
            ServiceName name,
            RegistrySection section,
            OptionalInt port,
            List<Backend> backends,
            CopyPolicy copyPolicy,
            boolean publicPort) {
        return new Service(
                name,
                section,
                List.of(),
                port,
                BalanceAlgorithm.ROUNDROBIN,
                Optional.empty(),
                Optional.empty(),
                List.of(),
                List.of(),
                backends,
                Optional.empty(),
                List.of(),
                Optional.empty(),
                Optional.empty(),
                Site.PLAIN.withPublicPort(publicPort),
                copyPolicy,
                Optional.empty(),
                false,
                Optional.empty(),
                ActionChoices.NONE);
    }

    /** Creates the service for a backend of a followed HAProxy. Its hosts and ports are haproxy.cfg's business. */
    public static Service ofHaproxy(
            ServiceName name,
            RegistrySection section,
            BalanceAlgorithm balance,
            List<Backend> backends,
            HaproxyBackendOverride entry,
            Optional<Boolean> standbys) {
        return new Service(
                name,
                section,
                List.of(),
                OptionalInt.empty(),
                balance,
                Optional.empty(),
                entry.primary(),
                List.of(),
                entry.maintenance(),
                backends,
                Optional.empty(),
                List.of(),
                Optional.empty(),
                Optional.empty(),
                Site.PLAIN,
                CopyPolicy.UNSAID,
                Optional.empty(),
                false,
                standbys,
                entry.actions());
    }

    /** Returns true if the service comes from a followed HAProxy. */
    public boolean isFollowed() {
        return !backends.isEmpty() && backends.getFirst().followed().isPresent();
    }

    /** Creates a service whose traffic is forwarded unchanged. */
    public Service(
            ServiceName name,
            RegistrySection section,
            List<String> aliases,
            OptionalInt port,
            BalanceAlgorithm balance,
            Optional<CachePolicy> cache,
            Optional<PrimaryDetectionMethod> primary,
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

    /** Returns the host names and patterns that the service serves. A tcp service is matched by SNI. */
    public List<HostPattern> hosts() {
        List<String> own = section == RegistrySection.HTTP
                        && !isFollowed()
                        && site.reach().hosts().isEmpty()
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

    /** Returns the host of the route, or else the {@link #hosts}. */
    public Stream<String> siteHosts() {
        return route.map(own -> Stream.of(own.host().text()))
                .orElseGet(() -> hosts().stream().map(HostPattern::text));
    }

    /** Returns true for an HTTP service with backends of its own, as opposed to a route from Traefik's labels. */
    public boolean isListedSite() {
        return section == RegistrySection.HTTP && route.isEmpty();
    }

    /** Returns true if services.yaml says with {@code middlewares: []} that the service needs no access control. */
    public boolean isDeclaredOpen() {
        return middlewares.filter(List::isEmpty).isPresent();
    }

    /** Returns true if the service has {@code basic_auth} or {@code forward_auth}. */
    public boolean hasAuthentication() {
        return site.access().users().isPresent() || site.access().forward().isPresent();
    }

    /** Returns true if the service has middlewares, any of which may keep a client out. */
    public boolean needsTraefik() {
        return !middlewares.orElse(List.of()).isEmpty();
    }

    /** Returns true if other nodes connect to a backend's port. A request to a URL passes the routers of its node. */
    public boolean isReachedWithoutItsRouters() {
        return backends.stream().anyMatch(backend -> backend.url().isEmpty());
    }

    /** Returns the protocol that proxies and checks use with the service's backends. */
    public BackendProtocol protocol() {
        return backends.isEmpty() ? BackendProtocol.PLAIN : backends.getFirst().protocol();
    }

    /** Returns this service with the given backends marked as conflicting with a port that HAProxy would listen on. */
    public Service withPortConflicts(List<BackendId> conflicts) {
        return with(primary, conflicts);
    }

    /** Returns this service with another way to find its primary, or as a pool. */
    public Service withPrimary(Optional<PrimaryDetectionMethod> method) {
        return with(method, ownBinds);
    }

    private Service with(Optional<PrimaryDetectionMethod> method, List<BackendId> conflicts) {
        return new Service(
                name,
                section,
                aliases,
                port,
                balance,
                cache,
                method,
                dependsOn,
                maintenance,
                backends,
                readsOf,
                conflicts,
                middlewares,
                route,
                site,
                copyPolicy,
                turn,
                namesBalance,
                standbys,
                actions);
    }

    /** Returns this service with another choice among its copies. */
    public Service with(CopyPolicy policy, Optional<ServiceTurn> chosen, List<Backend> inOrder) {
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
                inOrder,
                readsOf,
                ownBinds,
                middlewares,
                route,
                site,
                policy,
                chosen,
                namesBalance,
                standbys,
                actions);
    }

    /** Returns a copy with other backends. */
    public Service with(List<Backend> some, Optional<DiscoveredRoute> otherRoute, Site otherSite) {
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
                some,
                readsOf,
                ownBinds,
                middlewares,
                otherRoute,
                otherSite,
                copyPolicy,
                turn,
                namesBalance,
                standbys,
                actions);
    }

    /** Returns true for another node's private site, which this node neither serves nor shows. */
    public boolean isPrivateElsewhere() {
        return withheld(WithheldSite.Effect.PRIVATE).isPresent();
    }

    /** Returns why this node leaves copies out, if that has the given effect. */
    public Optional<WithheldSite> withheld(WithheldSite.Effect effect) {
        return site.access().withheld().filter(why -> why.effect() == effect);
    }

    /** Returns true if every node accepts the service's port at all its addresses. */
    public boolean hasPublicPort() {
        return site.entryPoint().publicPort();
    }

    /** Returns true if at most one backend may have sessions, so that those of all others are cut. */
    public boolean hasSingleActiveBackend() {
        return primary.isPresent() || (section == RegistrySection.TCP && copyPolicy.takesTurns());
    }

    /** Returns true if a node that boots has to ask the others which copy has the data. */
    public boolean isAskedAfterBoot() {
        return turn.filter(ServiceTurn::endsAtBoot).isPresent();
    }

    /** Returns how the one backend is found if {@link OneBackendRule} applies. */
    public Optional<PrimaryDetectionMethod.FirstListed> firstListed() {
        return primary.filter(PrimaryDetectionMethod.FirstListed.class::isInstance)
                .map(PrimaryDetectionMethod.FirstListed.class::cast);
    }

    /** Returns true if services.yaml has {@code primary} or {@code sentinel} for the service. */
    public boolean namesPrimary() {
        return primary.isPresent() && firstListed().isEmpty();
    }

    /** Returns the settings of the Redis Sentinels that name the service's primary, if it has any. */
    public Optional<SentinelSettings> sentinel() {
        return primary.filter(PrimaryDetectionMethod.Sentinels.class::isInstance)
                .map(source -> ((PrimaryDetectionMethod.Sentinels) source).settings());
    }

    /**
     * Returns whether the text is the service's name, or a host whose paths all belong to the service. Case is ignored.
     */
    public boolean isCalled(String text) {
        return name.value().equalsIgnoreCase(text)
                || route.filter(own -> own.host().sample().equals(name.value())
                                && own.host().text().equalsIgnoreCase(text))
                        .isPresent()
                || (site.reach().paths().isEmpty() && aliases.stream().anyMatch(text::equalsIgnoreCase))
                || (section == RegistrySection.HTTP
                        && site.reach().paths().isEmpty()
                        && site.reach().hosts().stream().anyMatch(text::equalsIgnoreCase));
    }

    /**
     * Returns whether a backend runs on this node. A local backend serves while it is healthy, and those on peers are
     * the fallback.
     */
    public boolean hasLocal() {
        return backends.stream().anyMatch(Backend::local);
    }

    @Override
    public String toString() {
        return name + " (" + section.key() + ", " + backends.size() + " backends)";
    }

    /** Returns true for a backend of a followed HAProxy to which that sends no client. */
    public boolean isUnused() {
        return !backends.isEmpty()
                && backends.getFirst().followed().filter(FollowedServer::unused).isPresent();
    }
}
