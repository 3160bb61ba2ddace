package org.bolabaden.outrider.core.haproxy.desired;

import java.net.InetAddress;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.Backend;
import org.bolabaden.outrider.core.config.FollowedServer;
import org.bolabaden.outrider.core.config.Service;
import org.bolabaden.outrider.core.config.routes.HopBackendNames;
import org.bolabaden.outrider.core.config.values.BackendId;
import org.bolabaden.outrider.core.config.values.ServiceName;
import org.bolabaden.outrider.core.haproxy.socket.ActualState;
import org.bolabaden.outrider.core.haproxy.socket.ServerRef;
import org.bolabaden.outrider.core.haproxy.socket.ServerState;
import org.bolabaden.outrider.support.names.HostName;

/**
 * Finds the {@link ServiceToHaproxyMapping}, so that an operator's existing haproxy.cfg is adopted as it is. Pure.
 *
 * <p>A service takes the HAProxy backend with exactly its name; else one whose name only adds a usual prefix or suffix;
 * else the only one whose servers all belong to this service alone; else the only one that has all of the
 * service's backends, beside servers of no service. A registry backend takes the server with exactly
 * its name; else the server that it had before (its address may have moved); else the server with its address; else the
 * server named after its host. A weaker rule never takes what a stronger rule has matched. A backend has an empty slot
 * of a {@code server-template} only while no filled one has its name or address.
 *
 * <p>When the servers of two backends fit a service, neither is taken. The mapping cannot be configured, since that
 * would be one more thing to keep up to date.
 */
public final class ServiceToHaproxyMatcher {
    // The prefixes and suffixes that operators add to a service's name for its backend: be_redis-main, redis_main_back.
    private static final List<String> PREFIXES = List.of("be-", "bk-", "backend-");
    private static final List<String> SUFFIXES = List.of("-back", "-backend", "-servers", "-be", "-bk");

    private final Collection<Service> services;
    private final Function<Backend, Optional<InetAddress>> addresses;
    private final ActualState actual;
    private final Map<String, List<ServerState>> present = new LinkedHashMap<>();
    private final ServiceToHaproxyMapping previous;
    private final Map<ServiceName, String> backends = new LinkedHashMap<>();
    private final Map<BackendId, ServerRef> servers = new LinkedHashMap<>();
    /** The HAProxy backends (by name) and servers that are matched already. */
    private final Set<Object> claimed = new HashSet<>();

    /** Where a server connects to: an address or a host name, and a port. */
    private record Target(Object where, int port) {}

    private ServiceToHaproxyMatcher(
            Collection<Service> services,
            Function<Backend, Optional<InetAddress>> addresses,
            ActualState actual,
            ServiceToHaproxyMapping previous) {
        this.services = services;
        this.addresses = addresses;
        this.actual = actual;
        this.previous = previous;
        actual.backends().forEach(name -> present.put(name, new ArrayList<>()));
        actual.servers()
                .forEach((ref, server) ->
                        Objects.requireNonNull(present.get(ref.backend())).add(server));
    }

    /**
     * Matches the registry's services and backends to HAProxy's backends and servers.
     *
     * @param addresses gives a backend's present address, without a lookup
     * @param previous the previous mapping, which is kept as far as its servers still exist
     */
    public static ServiceToHaproxyMapping bind(
            Collection<Service> services,
            Function<Backend, Optional<InetAddress>> addresses,
            ActualState state,
            ServiceToHaproxyMapping previous) {
        return new ServiceToHaproxyMatcher(services, addresses, state, previous).bind();
    }

    /** The address of a backend that the registry gives as a literal. */
    public static Optional<InetAddress> literal(Backend backend) {
        String host = backend.address().host();
        return HostName.isAddress(host) ? Optional.of(InetAddress.ofLiteral(host)) : Optional.empty();
    }

    private ServiceToHaproxyMapping bind() {
        services.stream().filter(Service::isFollowed).forEach(this::bindFollowed);
        bindBackends(HopBackends::names);
        bindBackends(service -> Stream.of(service.name().value()));
        bindBackends(service -> Stream.ofNullable(previous.backends().get(service.name()))
                .filter(name -> !HopBackendNames.isOne(name)));
        if (backends.size() < services.size()) {
            Map<String, List<String>> byBaseName = new HashMap<>();
            present.keySet().forEach(name -> baseNames(name).forEach(baseName -> add(byBaseName, baseName, name)));
            bindBackends(service -> byBaseName.getOrDefault(plain(service.name().value()), List.of()).stream());
            bindBackendsByAddress();
        }
        for (Service service : services) {
            String backend = service.isFollowed() ? null : backends.get(service.name());
            if (backend != null && HopBackendNames.isOne(backend)) {
                bindServers(service.backends(), owner -> Stream.of(HopBackends.server(backend, owner)));
            } else if (backend != null) {
                bindServers(
                        AuxiliaryBackendNames.edge(backend),
                        service.backends().stream()
                                .filter(one -> one.url().isPresent())
                                .toList());
                bindServers(backend, service.backends());
            }
        }
        return new ServiceToHaproxyMapping(backends, servers, HopBackends.sharing(services, present.keySet()));
    }

    /** A followed server that HAProxy has moved since is another one, for which the verdict does not hold. */
    private void bindFollowed(Service service) {
        for (Backend backend : service.backends()) {
            FollowedServer server = backend.followed().orElseThrow();
            actual.server(new ServerRef(server.backend(), server.name()))
                    .filter(now -> now.unresolved() || now.address().equals(literal(backend)))
                    .filter(now ->
                            now.port() == 0 || now.port() == backend.address().port())
                    .ifPresent(now -> servers.put(backend.id(), now.ref()));
            if (present.containsKey(server.backend())) {
                bind(service.name(), server.backend());
            }
        }
    }

    private void bindBackends(Function<Service, Stream<String>> candidates) {
        for (Service service : services) {
            if (!backends.containsKey(service.name()) && !service.isFollowed()) {
                candidates
                        .apply(service)
                        .filter(name -> present.containsKey(name) && !claimed.contains(name))
                        .findFirst()
                        .ifPresent(name -> bind(service.name(), name));
            }
        }
    }

    private void bind(ServiceName service, String backend) {
        backends.put(service, backend);
        claimed.add(backend);
    }

    private void bindBackendsByAddress() {
        Map<Target, Set<ServiceName>> owners = new HashMap<>();
        services.stream()
                .filter(service -> !service.isFollowed())
                .forEach(service -> service.backends()
                        .forEach(backend -> Stream.concat(
                                        target(backend),
                                        Stream.of(new Target(
                                                host(backend), backend.address().port())))
                                .forEach(target -> owners.computeIfAbsent(target, at -> new HashSet<>())
                                        .add(service.name()))));
        Map<ServiceName, Integer> sizes = new HashMap<>();
        services.forEach(service -> sizes.put(service.name(), service.backends().size()));
        bindOnlyCandidates(states -> onlyOwner(states, owners));
        bindOnlyCandidates(states -> {
            List<ServerState> listed = states.stream()
                    .filter(server -> !owners(server, owners).isEmpty()
                            || ServiceToHaproxyMapping.isOurs(server.ref().server()))
                    .toList();
            return onlyOwner(listed, owners).filter(service -> listed.size() >= sizes.getOrDefault(service, 0));
        });
    }

    private void bindOnlyCandidates(Function<List<ServerState>, Optional<ServiceName>> owner) {
        Map<ServiceName, List<String>> candidates = new LinkedHashMap<>();
        present.forEach((name, states) -> {
            if (!claimed.contains(name) && !AuxiliaryBackendNames.isOne(name)) {
                owner.apply(states).ifPresent(service -> add(candidates, service, name));
            }
        });
        candidates.forEach((service, names) -> {
            if (!backends.containsKey(service) && names.size() == 1) {
                bind(service, names.getFirst());
            }
        });
    }

    /**
     * Returns the service to which the addresses of all these servers belong. Empty if they belong to different
     * services, or if an address has no service or several (thousands may share one).
     */
    private static Optional<ServiceName> onlyOwner(List<ServerState> servers, Map<Target, Set<ServiceName>> owners) {
        Set<ServiceName> found = new HashSet<>();
        for (ServerState server : servers) {
            Set<ServiceName> there = owners(server, owners);
            if (there.size() != 1) {
                return Optional.empty();
            }
            found.addAll(there);
        }
        return found.size() == 1 ? found.stream().findFirst() : Optional.empty();
    }

    private static Set<ServiceName> owners(ServerState server, Map<Target, Set<ServiceName>> owners) {
        return server.address()
                .map(address -> owners.get(new Target(address, server.port())))
                .or(() -> server.fqdn().map(host -> owners.get(new Target(lower(host), server.port()))))
                .orElse(Set.of());
    }

    private void bindServers(String name, List<Backend> desired) {
        bindServers(
                desired, backend -> Stream.of(new ServerRef(name, backend.id().serverName())));
        Function<Backend, Stream<ServerRef>> kept =
                backend -> Stream.ofNullable(previous.servers().get(backend.id()))
                        .filter(before -> before.backend().equals(name) && !hasLeftSlot(backend, before));
        bindServers(desired, backend -> kept.apply(backend).filter(ref -> !isEmptySlot(ref)));
        if (desired.stream().allMatch(backend -> servers.containsKey(backend.id()))) {
            // Nearly always all servers are matched by now, which saves indexing a pool of thousands.
            return;
        }
        Map<Object, List<ServerRef>> index = new HashMap<>();
        for (ServerState server : present.getOrDefault(name, List.of())) {
            add(index, lower(server.ref().server()), server.ref());
            server.address().ifPresent(address -> add(index, new Target(address, server.port()), server.ref()));
            server.fqdn().ifPresent(host -> add(index, new Target(lower(host), server.port()), server.ref()));
        }
        Map<String, Integer> labels = new HashMap<>();
        desired.forEach(backend -> labels.merge(firstLabel(backend), 1, Integer::sum));
        Function<Object, Stream<ServerRef>> indexed = key -> index.getOrDefault(key, List.of()).stream();
        Function<Backend, Stream<ServerRef>> byTarget = backend -> Stream.concat(
                        Stream.of(host(backend), lower(backend.address().host()))
                                .map(host -> new Target(host, backend.address().port())),
                        target(backend))
                .flatMap(indexed);
        bindServers(desired, backend -> byTarget.apply(backend).filter(ref -> !isEmptySlot(ref)));
        bindServers(desired, kept);
        bindServers(desired, byTarget);
        bindServers(desired, backend -> indexed.apply(host(backend)));
        bindServers(
                desired,
                backend -> Stream.of(firstLabel(backend))
                        .filter(label -> labels.getOrDefault(label, 0) == 1)
                        .flatMap(indexed));
    }

    private void bindServers(List<Backend> desired, Function<Backend, Stream<ServerRef>> rule) {
        for (Backend backend : desired) {
            if (!servers.containsKey(backend.id())) {
                rule.apply(backend)
                        .filter(ref -> actual.servers().containsKey(ref) && !claimed.contains(ref))
                        .findFirst()
                        .ifPresent(ref -> {
                            servers.put(backend.id(), ref);
                            claimed.add(ref);
                        });
            }
        }
    }

    /**
     * Returns true if HAProxy has filled the slot of a {@code server-template} with another address than the backend's.
     */
    private boolean hasLeftSlot(Backend backend, ServerRef ref) {
        return actual.server(ref)
                .filter(now -> now.fqdn().isPresent() && now.address().isPresent())
                .filter(now -> literal(backend).isPresent() && !literal(backend).equals(now.address()))
                .filter(now -> now.sharesName(present.getOrDefault(ref.backend(), List.of())))
                .isPresent();
    }

    private boolean isEmptySlot(ServerRef ref) {
        return actual.server(ref)
                .filter(now -> now.isEmptySlot(present.getOrDefault(ref.backend(), List.of())))
                .isPresent();
    }

    private Stream<Target> target(Backend backend) {
        return addresses.apply(backend).or(() -> literal(backend)).stream()
                .map(address -> new Target(address, backend.address().port()));
    }

    private static <K, V> void add(Map<K, List<V>> map, K key, V value) {
        map.computeIfAbsent(key, none -> new ArrayList<>(1)).add(value);
    }

    private static String host(Backend backend) {
        return lower(backend.id().endpoint().host());
    }

    private static String firstLabel(Backend backend) {
        String host = host(backend);
        int dot = host.indexOf('.');
        return dot < 0 || HostName.isAddress(host) ? host : host.substring(0, dot);
    }

    /** Returns the normalised service names that this backend's name could stand for. */
    private static Set<String> baseNames(String backend) {
        String name = plain(backend);
        Set<String> forms = new LinkedHashSet<>(Set.of(name));
        PREFIXES.stream().filter(name::startsWith).forEach(prefix -> forms.add(name.substring(prefix.length())));
        for (String form : List.copyOf(forms)) {
            SUFFIXES.stream()
                    .filter(form::endsWith)
                    .forEach(suffix -> forms.add(form.substring(0, form.length() - suffix.length())));
        }
        return forms;
    }

    /** Normalises a name to lower case, with '-' as the only separator. */
    private static String plain(String name) {
        return lower(name).replace('.', '-').replace('_', '-');
    }

    private static String lower(String text) {
        return text.toLowerCase(Locale.ROOT);
    }
}
