package org.bolabaden.outrider.cli.change;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.cli.text.RedisPrimaryText;
import org.bolabaden.outrider.report.api.json.DiscoveredRoutesJson;
import org.bolabaden.outrider.report.api.json.ServiceJson;

/**
 * The local backends that are unavailable while a container is replaced, across all services that the container serves.
 * This class does no I/O.
 *
 * @param name what the user has called it
 * @param services the services that the container serves, or served until it crashed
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
     * @param name a service, an alias, or Traefik's name for a container's router or service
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
        Set<String> names = named.stream().map(ServiceJson.Service::name).collect(Collectors.toSet());
        List<String> leftOut = left.backends(name, names);
        List<String> closed = left.sites(name, names);
        List<ServiceJson.Service> own = Stream.concat(services.stream(), removed(closed, services))
                .filter(service -> (named.contains(service) && !runsOnlyElsewhere(service))
                        || closed.contains(service.name())
                        || leftOut.stream()
                                .map(DrainsLeftByFailedRedeploys::service)
                                .anyMatch(service.name()::equals))
                .toList();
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
        return new RedeployAffectedBackends(
                name, own, here.isEmpty() ? List.of() : here.getFirst().routers(), leftOut);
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
                .map(ServiceJson.Service::name)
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

    /** Returns the names of the services. */
    List<String> names() {
        return services.stream().map(ServiceJson.Service::name).toList();
    }

    /** Returns the target's backends on this node. */
    List<ServiceJson.Backend> backends() {
        return services.stream()
                .flatMap(service -> service.backends().stream())
                .filter(ServiceJson.Backend::local)
                .toList();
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
