package org.bolabaden.outrider.features.outputs.traefik.check;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.bolabaden.outrider.features.fleet.traefik.model.ConfigElementKind;
import org.bolabaden.outrider.features.outputs.traefik.check.YamlValue.Scalar;
import org.bolabaden.outrider.features.outputs.traefik.check.YamlValue.Table;

/** The services that a service sends requests on to. */
record ChildServiceReferences(DynamicConfigNameIndex definitions) {
    // The kinds of service that name their children in a list.
    private static final List<String> LISTS = List.of("weighted", "highestRandomWeight");
    private static final List<String> KINDS =
            List.of("loadBalancer", "weighted", "highestRandomWeight", "failover", "mirroring");

    /**
     * A service that another service sends requests to.
     *
     * @param needsHealthCheck true if Traefik cannot build the parent unless this child has a health check
     */
    record Child(Scalar name, boolean needsHealthCheck) {}

    static List<Child> of(Table service) {
        List<Child> children = new ArrayList<>();
        for (String kind : LISTS) {
            service.table(kind)
                    .ifPresent(parent -> parent.tables("services")
                            .forEach(child -> child.scalar("name")
                                    .ifPresent(name -> children.add(new Child(name, hasHealthCheck(parent))))));
        }
        service.table("failover").ifPresent(failover -> {
            // Traefik's failover service needs a health check on its main service, unless it switches on "errors".
            boolean byErrors = failover.table("errors").isPresent();
            failover.scalar("service").ifPresent(name -> children.add(new Child(name, !byErrors)));
            failover.scalar("fallback").ifPresent(name -> children.add(new Child(name, hasHealthCheck(failover))));
        });
        service.table("mirroring").ifPresent(mirroring -> {
            mirroring.scalar("service").ifPresent(name -> children.add(new Child(name, hasHealthCheck(mirroring))));
            mirroring
                    .tables("mirrors")
                    .forEach(mirror -> mirror.scalar("name").ifPresent(name -> children.add(new Child(name, false))));
        });
        return children;
    }

    /**
     * Returns the cycles, and the children that lack a health check which their parent needs. Traefik builds no service
     * with either.
     */
    List<String> errors(String name, Table service) {
        Stream<String> cycle =
                reaches(service, name, new HashSet<>()) ? Stream.of("forwards requests to itself") : Stream.empty();
        Stream<String> silent = of(service).stream()
                .filter(Child::needsHealthCheck)
                .map(child -> child.name().text())
                .filter(child -> !reportsHealth(child))
                .map(child -> "needs to know whether '" + child + "' is healthy, but that service has no healthCheck");
        return Stream.concat(cycle, silent).toList();
    }

    private boolean reaches(Table from, String name, Set<String> seen) {
        for (Child child : of(from)) {
            String local = DynamicConfigNameIndex.localName(child.name().text());
            if (local.equals(name)) {
                return true;
            }
            Optional<Table> next = seen.add(local)
                    ? definitions
                            .find(ConfigElementKind.HTTP_SERVICE, local)
                            .map(DynamicConfigNameIndex.Definition::table)
                    : Optional.empty();
            if (next.isPresent() && reaches(next.get(), name, seen)) {
                return true;
            }
        }
        return false;
    }

    /**
     * Returns true if the child service has a health check. A child that is not in these files is assumed to have one.
     */
    private boolean reportsHealth(String child) {
        return definitions
                .find(ConfigElementKind.HTTP_SERVICE, child)
                .map(found -> KINDS.stream()
                        .flatMap(kind -> found.table().table(kind).stream())
                        .anyMatch(ChildServiceReferences::hasHealthCheck))
                .orElse(true);
    }

    private static boolean hasHealthCheck(Table parent) {
        return parent.get("healthCheck").isPresent();
    }
}
