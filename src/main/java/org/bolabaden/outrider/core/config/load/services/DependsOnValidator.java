package org.bolabaden.outrider.core.config.load.services;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.bolabaden.outrider.core.config.values.ServiceName;
import org.bolabaden.outrider.core.config.yaml.DuplicateNameChecker;
import org.bolabaden.outrider.core.config.yaml.ErrorCollector;
import org.bolabaden.outrider.core.config.yaml.SpellingSuggester;
import org.bolabaden.outrider.core.config.yaml.ValueWithPosition;
import org.bolabaden.outrider.support.observe.ConfigExcerptRedactor;

/** Reports errors in {@code depends_on}: unknown names, a service that depends on itself, cycles. */
final class DependsOnValidator {
    private final Map<ServiceName, List<ValueWithPosition<ServiceName>>> parents = new LinkedHashMap<>();
    private final ErrorCollector errors;

    private DependsOnValidator(List<DecodedServiceEntry> services, ErrorCollector errors) {
        this.errors = errors;
        services.forEach(service ->
                parents.putIfAbsent(service.name().value(), service.keys().list(ServiceSchema.DEPENDS_ON)));
    }

    static void check(List<DecodedServiceEntry> services, ErrorCollector errors) {
        DependsOnValidator validator = new DependsOnValidator(services, errors);
        validator.parents.forEach(validator::checkNames);
        validator.checkCycles();
    }

    private void checkNames(ServiceName service, List<ValueWithPosition<ServiceName>> named) {
        DuplicateNameChecker duplicates = new DuplicateNameChecker("duplicate dependency", errors);
        for (ValueWithPosition<ServiceName> parent : named) {
            if (parent.value().equals(service)) {
                errors.add(
                        parent,
                        ConfigExcerptRedactor.name(service.value()) + " depends on itself, expected another service");
            } else if (!parents.containsKey(parent.value())) {
                List<String> known =
                        parents.keySet().stream().map(ServiceName::value).toList();
                String remedy = SpellingSuggester.of(parent.value().value(), known)
                        .map(near -> "did you mean '" + near + "'?")
                        .orElse("expected the name of a service");
                errors.add(
                        parent,
                        "no service "
                                + ConfigExcerptRedactor.name(parent.value().value()) + ", " + remedy);
            } else {
                duplicates.claim(parent.value(), parent);
            }
        }
    }

    /**
     * Searches for cycles depth first, without recursion, because a chain may be as long as the registry. Each
     * dependency that closes a cycle is reported once.
     */
    private void checkCycles() {
        Set<ServiceName> done = new HashSet<>();
        for (ServiceName root : parents.keySet()) {
            Deque<ServiceName> path = new ArrayDeque<>();
            Map<ServiceName, Iterator<ValueWithPosition<ServiceName>>> open = new HashMap<>();
            enter(root, path, open, done);
            while (!path.isEmpty()) {
                ServiceName here = path.getLast();
                Iterator<ValueWithPosition<ServiceName>> left = open.getOrDefault(
                        here, List.<ValueWithPosition<ServiceName>>of().iterator());
                if (!left.hasNext()) {
                    path.removeLast();
                    open.remove(here);
                    done.add(here);
                    continue;
                }
                ValueWithPosition<ServiceName> parent = left.next();
                if (open.containsKey(parent.value()) && !parent.value().equals(here)) {
                    errors.add(
                            parent,
                            "the services depend on each other: " + cycle(path, parent.value())
                                    + ", expected no cycle");
                } else {
                    enter(parent.value(), path, open, done);
                }
            }
        }
    }

    private void enter(
            ServiceName service,
            Deque<ServiceName> path,
            Map<ServiceName, Iterator<ValueWithPosition<ServiceName>>> open,
            Set<ServiceName> done) {
        List<ValueWithPosition<ServiceName>> named = parents.get(service);
        if (named != null && !done.contains(service) && !open.containsKey(service)) {
            path.addLast(service);
            open.put(service, named.iterator());
        }
    }

    private static String cycle(Deque<ServiceName> path, ServiceName back) {
        List<String> names = new ArrayList<>(path.stream()
                .dropWhile(name -> !name.equals(back))
                .map(name -> ConfigExcerptRedactor.part(name.value()))
                .toList());
        names.add(ConfigExcerptRedactor.part(back.value()));
        return String.join(" → ", names);
    }
}
