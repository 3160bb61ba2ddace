package org.bolabaden.outrider.core.config.load.services;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.bolabaden.outrider.core.config.DiscoveredHostnameSettings;
import org.bolabaden.outrider.core.config.NodeLookup;
import org.bolabaden.outrider.core.config.RegistrySection;
import org.bolabaden.outrider.core.config.checks.HealthCheckDefinition;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.core.config.yaml.ErrorCollector;
import org.bolabaden.outrider.core.config.yaml.ValueWithPosition;
import org.bolabaden.outrider.support.names.ClaimedHost;

/**
 * Collects the entries under {@code http:} that have no {@code backends}. Container labels say where these services
 * run.
 */
final class DiscoveredServiceOverrides {
    private final boolean expected;
    private final Set<NodeName> nodes;
    private final NodeLookup lookup;
    private final ErrorCollector errors;
    private final Map<String, DiscoveredHostnameSettings> all = new HashMap<>();

    /**
     * Creates an empty collection.
     *
     * @param expected whether discovery is on; if it is not, an entry without backends is an error
     */
    DiscoveredServiceOverrides(boolean expected, Set<NodeName> nodes, NodeLookup lookup, ErrorCollector errors) {
        this.expected = expected;
        this.nodes = nodes;
        this.lookup = lookup;
        this.errors = errors;
    }

    static boolean has(DecodedServiceEntry service) {
        return service.section() == RegistrySection.HTTP && !service.keys().has(ServiceSchema.BACKENDS);
    }

    /** Adds an entry without backends, with its check if it has one. */
    void add(DecodedServiceEntry service, Optional<HealthCheckDefinition> check) {
        if (!expected) {
            errors.add(
                    service.name(),
                    "'backends' is missing, expected a list of at least one backend, or 'discovery: {}' in this file if"
                            + " containers' labels say where it runs");
        }
        Optional<ClaimedHost> pattern = service.keys().list(SiteSchema.HOSTS).stream()
                .filter(host -> host.position().equals(service.name().position()))
                .map(host -> new ClaimedHost(NodeLookup.lower(host.value())))
                .findFirst();
        if (pattern.filter(host -> !host.isPattern() || !host.isFull()).isPresent()) {
            errors.add(
                    service.name(),
                    "this host pattern needs 'backends'; to refer to a pattern in container labels, put * before"
                            + " its domain, as in \"*.apps.example.org\"");
        }
        all.put(
                pattern.map(ClaimedHost::text)
                        .orElse(NodeLookup.lower(service.name().value().value())),
                new DiscoveredHostnameSettings(
                        service.keys().value(ServiceSchema.BALANCE),
                        check.flatMap(own -> overHttp(own, service)),
                        service.keys().list(MaintenanceSchema.KEY),
                        nodes(service.keys().list(ServiceSchema.NODES))));
    }

    Map<String, DiscoveredHostnameSettings> all() {
        return all;
    }

    private Optional<HealthCheckDefinition.Http> overHttp(HealthCheckDefinition check, DecodedServiceEntry service) {
        if (check instanceof HealthCheckDefinition.Http http && !http.common().elsewhere()) {
            return Optional.of(http);
        }
        service.keys()
                .located(ServiceSchema.CHECK)
                .ifPresent(at -> errors.add(
                        at,
                        "the health check of a discovered service goes through each node's Traefik, expected a"
                                + " check of type http without address and port"));
        return Optional.empty();
    }

    private List<NodeName> nodes(List<ValueWithPosition<String>> written) {
        List<NodeName> found = new ArrayList<>();
        for (ValueWithPosition<String> one : written) {
            NodeName node = lookup.nodeOf(one.value());
            if (nodes.contains(node)) {
                found.add(node);
            } else {
                errors.add(one, "is not a known node, expected one of " + nodes);
            }
        }
        return found;
    }
}
