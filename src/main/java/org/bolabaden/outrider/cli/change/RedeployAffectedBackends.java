package org.bolabaden.outrider.cli.change;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.cli.text.RedisPrimaryText;
import org.bolabaden.outrider.core.report.api.json.DiscoveredRoutesJson;
import org.bolabaden.outrider.core.report.api.json.ServiceJson;
import org.bolabaden.outrider.features.fleet.docker.Container;
import org.bolabaden.outrider.features.fleet.traefik.model.Rule;
import org.bolabaden.outrider.features.fleet.traefik.model.SiteTitle;

/**
 * The local backends that are unavailable while containers are replaced, across all services that they serve.
 * This class does no I/O.
 *
 * @param name the site as the user has called it, or the Compose project
 * @param services the services that the containers serve, or served until they crashed
 * @param routers the routers of the local Traefik that lead to the container; empty if it was not found by Traefik
 *     labels
 * @param leftOut the backends that an earlier redeployment has left drained
 */
record RedeployAffectedBackends(
        String name, List<ServiceJson.Service> services, List<String> routers, List<String> leftOut) {
    private static final int MAX_SHOWN = 10;

    /** An application or service that the user's name may refer to, with all of its names. */
    private record Candidate(List<String> names, List<ServiceJson.Service> services, List<String> routers) {
        boolean isCalled(String name) {
            return names.stream().anyMatch(name::equalsIgnoreCase);
        }

        /**
         * Matches a short name: {@code shop} matches {@code shop.example.org}, and {@code shop-web} of the Compose
         * project {@code web}.
         */
        boolean begins(String name) {
            String lower = name.toLowerCase(Locale.ROOT);
            return names.stream()
                    .map(known -> known.toLowerCase(Locale.ROOT))
                    .anyMatch(known -> known.startsWith(lower + ".") || known.startsWith(lower + "-"));
        }

        boolean isHere() {
            return services.stream()
                    .flatMap(service -> service.backends().stream())
                    .anyMatch(ServiceJson.Backend::local);
        }
    }

    /**
     * Finds the target that a name refers to.
     *
     * @param name a service, an alias, a host with a path, or Traefik's name for a container's router or service
     * @param applications this node's applications, as found in container labels
     * @throws IOException when the name matches nothing on this node, or several things; the message lists the choices
     */
    static RedeployAffectedBackends find(
            String name,
            List<ServiceJson.Service> services,
            List<DiscoveredRoutesJson.Application> applications,
            DrainsLeftByFailedRedeploys left)
            throws IOException {
        List<Candidate> all = candidates(services, applications);
        List<Candidate> found =
                all.stream().filter(candidate -> candidate.isCalled(name)).toList();
        if (found.isEmpty()) {
            found = byUrl(name, all);
        }
        if (found.isEmpty()) {
            found = all.stream().filter(candidate -> candidate.begins(name)).toList();
        }
        List<Candidate> here = found.stream().filter(Candidate::isHere).toList();
        List<Candidate> meant = here.isEmpty() ? found : here;
        if (meant.size() > 1
                && (!here.isEmpty()
                        || (left.backends(name, Set.of()).isEmpty()
                                && left.sites(name, Set.of()).isEmpty()))) {
            throw new IOException("'" + name + "' is ambiguous, it matches " + names(meant) + ": name one of them");
        }
        List<ServiceJson.Service> named = meant.size() == 1 ? meant.getFirst().services() : List.of();
        RedeployAffectedBackends target =
                of(name, named, here.isEmpty() ? List.of() : here.getFirst().routers(), services, left);
        List<ServiceJson.Service> own = target.services();
        if (own.isEmpty() && !found.isEmpty() && nodes(found).isEmpty()) {
            throw new IOException("'" + name + "' has no container now; wait for the redeploy that is replacing it,"
                    + " or else run your command without redeploy");
        }
        if (own.isEmpty()) {
            throw new IOException(
                    found.isEmpty()
                            ? "nothing on this node is called '" + name + "'; this node runs "
                                    + names(all.stream()
                                            .filter(Candidate::isHere)
                                            .toList())
                            : names(found) + " does not run on this node but on " + nodes(found)
                                    + ": redeploy it there. To start a stopped copy here, run your command without redeploy");
        }
        return target;
    }

    /** Returns these services, with those that an earlier redeployment of them has left out. */
    private static RedeployAffectedBackends of(
            String name,
            List<ServiceJson.Service> named,
            List<String> routers,
            List<ServiceJson.Service> services,
            DrainsLeftByFailedRedeploys left) {
        Set<String> names = named.stream().map(ServiceJson.Service::name).collect(Collectors.toSet());
        List<String> leftOut = left.backends(name, names);
        List<String> closed = left.sites(name, names);
        List<ServiceJson.Service> own = Stream.concat(services.stream(), removed(closed, services))
                .filter(service -> (names.contains(service.name()) && !runsOnlyElsewhere(service))
                        || closed.contains(service.name())
                        || leftOut.stream()
                                .map(DrainsLeftByFailedRedeploys::service)
                                .anyMatch(service.name()::equals))
                .toList();
        return new RedeployAffectedBackends(name, own, routers, leftOut);
    }

    /**
     * Returns the services of a Compose project's running containers.
     *
     * @throws IOException if it has none
     */
    static RedeployAffectedBackends ofProject(
            String project,
            List<Container> running,
            List<ServiceJson.Service> services,
            DrainsLeftByFailedRedeploys left)
            throws IOException {
        List<Container> own =
                running.stream().filter(one -> one.project().equals(project)).toList();
        RedeployAffectedBackends target = of(project, behind(own, services), List.of(), services, left);
        if (target.services().isEmpty()) {
            throw new IOException("no running container of the project " + project
                    + " has a site or a port that Outrider serves; run your command without redeploy");
        }
        return target;
    }

    /** Adds the other routes and ports of the containers, and the paths that their Compose projects serve at their hosts. */
    RedeployAffectedBackends withWholeContainers(
            List<Container> running, List<ServiceJson.Service> all, DrainsLeftByFailedRedeploys left) {
        // Only the service of a whole host is called by it.
        List<String> hosts = names();
        Set<String> own = containersOf(services.stream());
        Set<String> atHosts =
                containersOf(all.stream().filter(other -> hosts.contains(SiteTitle.hostOf(other.name()))));
        Set<String> projects = running.stream()
                .filter(one -> own.contains(one.place()) && !one.project().isEmpty())
                .map(Container::project)
                .collect(Collectors.toSet());
        List<Container> whole = running.stream()
                .filter(one -> own.contains(one.place())
                        || (atHosts.contains(one.place()) && projects.contains(one.project())))
                .toList();
        return of(
                name,
                Stream.concat(services.stream(), behind(whole, all).stream()).toList(),
                routers,
                all,
                left);
    }

    private static List<ServiceJson.Service> behind(List<Container> containers, List<ServiceJson.Service> services) {
        Set<String> names = containers.stream().map(Container::place).collect(Collectors.toSet());
        Set<String> ports = containers.stream()
                .flatMap(container -> container.ports().stream())
                .filter(port -> port.published() > 0 && !port.udp())
                .map(port -> String.valueOf(port.published()))
                .collect(Collectors.toSet());
        // A backend of services.yaml names no container.
        return services.stream()
                .filter(service -> !Collections.disjoint(names, containersOf(Stream.of(service)))
                        || (service.discovered().isEmpty()
                                && local(service).anyMatch(backend -> ports.contains(portOf(backend)))))
                .toList();
    }

    boolean hasPort(String port) {
        return backends().stream().map(RedeployAffectedBackends::portOf).anyMatch(port::equals);
    }

    private static String portOf(ServiceJson.Backend backend) {
        return backend.backend().substring(backend.backend().lastIndexOf(':') + 1);
    }

    private static Stream<ServiceJson.Backend> local(ServiceJson.Service service) {
        return service.backends().stream().filter(ServiceJson.Backend::local);
    }

    /** Returns the names of this node's containers behind the services. */
    static Set<String> containersOf(Stream<ServiceJson.Service> services) {
        return services.flatMap(RedeployAffectedBackends::local)
                .flatMap(backend -> backend.containers().orElse(List.of()).stream())
                .map(ServiceJson.Container::name)
                .collect(Collectors.toSet());
    }

    /** Finds the route that takes a URL. A host whose routes all have paths stands for them together. */
    private static List<Candidate> byUrl(String name, List<Candidate> all) {
        String[] parts = name.replaceFirst("^https?://", "").split("(?=/)", 2);
        String host = parts[0].toLowerCase(Locale.ROOT);
        Function<Candidate, Stream<String>> rules = candidate -> candidate.services().stream()
                .filter(service -> SiteTitle.hostOf(service.name()).equals(host))
                .flatMap(service -> service.discovered().map(DiscoveredRoutesJson.Route::rule).stream());
        if (parts.length == 1) {
            List<Candidate> paths = all.stream()
                    .filter(candidate -> candidate.isHere()
                            && rules.apply(candidate).findAny().isPresent())
                    .toList();
            return paths.isEmpty()
                    ? paths
                    : List.of(new Candidate(
                            List.of(host),
                            paths.stream()
                                    .flatMap(path -> path.services().stream())
                                    .toList(),
                            paths.stream()
                                    .flatMap(path -> path.routers().stream())
                                    .toList()));
        }
        return all.stream()
                .flatMap(candidate -> rules.apply(candidate).map(rule -> Map.entry(rule, candidate)))
                .filter(route -> Rule.readOrGuess(route.getKey()).match(host, parts[1]) == Rule.Match.YES)
                .max(Comparator.comparingInt(route -> route.getKey().length()))
                .map(Map.Entry::getValue)
                .stream()
                .toList();
    }

    /** Returns why a site cannot be redeployed if the name is that of a local-only router or of its host. */
    static Optional<String> localOnly(String name, List<DiscoveredRoutesJson.Home> routers) {
        return routers.stream()
                .filter(home -> home.router().replaceFirst("@.*", "").equals(name.replaceFirst("@.*", ""))
                        || home.rule().contains("`" + name + "`"))
                .findFirst()
                .map(home -> "the requests for " + name + " cannot be held, because its router is local-only ("
                        + home.reason() + "); run your command without redeploy");
    }

    /** The sidecar does not list a closed site whose bad release has left no container at all. */
    private static Stream<ServiceJson.Service> removed(List<String> closed, List<ServiceJson.Service> services) {
        return closed.stream()
                .filter(site -> services.stream().map(ServiceJson.Service::name).noneMatch(site::equals))
                .map(site -> new ServiceJson.Service(
                        site,
                        "http",
                        List.of(),
                        Optional.empty(),
                        "",
                        0,
                        0,
                        Optional.empty(),
                        Optional.empty(),
                        List.of(),
                        List.of(),
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty()));
    }

    private static boolean runsOnlyElsewhere(ServiceJson.Service service) {
        return !service.backends().isEmpty() && service.backends().stream().noneMatch(ServiceJson.Backend::local);
    }

    private static List<Candidate> candidates(
            List<ServiceJson.Service> services, List<DiscoveredRoutesJson.Application> applications) {
        List<Candidate> all = new ArrayList<>();
        Set<String> taken = new TreeSet<>();
        for (DiscoveredRoutesJson.Application application : applications) {
            List<String> names = new ArrayList<>(application.services());
            names.add(application.name());
            application.routers().forEach(router -> names.addAll(List.of(router, router.replaceFirst("@.*", ""))));
            taken.addAll(application.services());
            all.add(new Candidate(
                    names,
                    services.stream()
                            .filter(service -> application.services().contains(service.name()))
                            .toList(),
                    application.routers()));
        }
        services.stream()
                .filter(service -> !taken.contains(service.name()))
                .forEach(service -> all.add(new Candidate(
                        Stream.concat(Stream.of(service.name()), service.aliases().stream())
                                .toList(),
                        List.of(service),
                        List.of())));
        return all;
    }

    private static String names(List<Candidate> candidates) {
        List<String> names = candidates.stream()
                .flatMap(candidate -> candidate.services().stream())
                .map(RedeployAffectedBackends::title)
                .distinct()
                .toList();
        return names.isEmpty()
                ? "nothing"
                : names.stream().limit(MAX_SHOWN).collect(Collectors.joining(", "))
                        + (names.size() > MAX_SHOWN ? " and " + (names.size() - MAX_SHOWN) + " more" : "");
    }

    private static String nodes(List<Candidate> candidates) {
        return candidates.stream()
                .flatMap(candidate -> candidate.services().stream())
                .flatMap(service -> service.backends().stream())
                .map(ServiceJson.Backend::node)
                .distinct()
                .collect(Collectors.joining(", "));
    }

    /** Returns the name by which the backend is drained. */
    static String id(ServiceJson.Backend backend) {
        return backend.service() + "/" + backend.backend();
    }

    private static String title(ServiceJson.Service service) {
        return service.discovered()
                .map(route -> SiteTitle.of(service.name(), route.rule()))
                .orElse(service.name());
    }

    /** Returns these services as their owner would call them. */
    String titles(Collection<String> names) {
        return services.stream()
                .filter(service -> names.contains(service.name()))
                .map(RedeployAffectedBackends::title)
                .distinct()
                .collect(Collectors.joining(", "));
    }

    /** Returns a copy with only some of the services. */
    RedeployAffectedBackends only(Predicate<ServiceJson.Service> kept) {
        return new RedeployAffectedBackends(name, services.stream().filter(kept).toList(), routers, leftOut);
    }

    /** Returns the names of the services. */
    List<String> names() {
        return services.stream().map(ServiceJson.Service::name).toList();
    }

    /** Returns the target's backends on this node. */
    List<ServiceJson.Backend> backends() {
        return services.stream().flatMap(RedeployAffectedBackends::local).toList();
    }

    /** Returns the services that only this node serves now. Their clients would get errors during the replacement. */
    List<String> alone() {
        return services.stream()
                .filter(service -> service.primary().isEmpty() || RedisPrimaryText.isByDefault(service))
                .filter(service -> service.backends().stream()
                        .noneMatch(backend -> !backend.local()
                                && backend.up()
                                && backend.state().equals("ready")))
                .map(ServiceJson.Service::name)
                .toList();
    }

    /** Returns the other nodes that serve the target's services during the replacement. */
    List<String> others() {
        return services.stream()
                .flatMap(service -> service.backends().stream())
                .filter(backend -> !backend.local() && backend.up())
                .map(ServiceJson.Backend::node)
                .distinct()
                .toList();
    }
}
