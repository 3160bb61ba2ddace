package org.bolabaden.outrider.core.config.load.services;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.NodeLookup;
import org.bolabaden.outrider.core.config.Service;
import org.bolabaden.outrider.core.config.Site;
import org.bolabaden.outrider.core.config.yaml.DecodedValuesByKey;
import org.bolabaden.outrider.core.config.yaml.DuplicateNameChecker;
import org.bolabaden.outrider.core.config.yaml.ErrorCollector;
import org.bolabaden.outrider.core.config.yaml.ValueWithPosition;

/**
 * Checks that each request and each connection matches only one service, and that services which share a host or a port
 * have compatible settings.
 */
final class ServiceOverlapValidator {
    private final ErrorCollector errors;
    private final DuplicateNameChecker names;
    private final DuplicateNameChecker hosts;
    private final DuplicateNameChecker paths;
    private final DuplicateNameChecker ports;
    private final DuplicateNameChecker serverNames;
    private final Map<Object, Service> first = new HashMap<>();

    ServiceOverlapValidator(ErrorCollector errors) {
        this.errors = errors;
        this.names = new DuplicateNameChecker("duplicate name of a service", errors);
        this.hosts = new DuplicateNameChecker("duplicate host", errors);
        this.paths = new DuplicateNameChecker("duplicate path at the host", errors);
        this.ports = new DuplicateNameChecker("duplicate port", errors);
        this.serverNames = new DuplicateNameChecker("duplicate SNI name at this port", errors);
    }

    /**
     * Reports services that conflict over a name, host, path or port. All service names are registered first, so that a
     * clash between a name and an alias is reported at the alias.
     */
    void claim(List<DecodedServiceEntry> services) {
        Set<String> partly = new HashSet<>();
        for (DecodedServiceEntry service : services) {
            String name = NodeLookup.lower(service.name().value().value());
            boolean own = names.claim(name, service.name());
            if (service.keys().has(SiteSchema.HOSTS)
                    || !SiteSchema.paths(service.keys()).isEmpty()) {
                partly.add(name);
            }
            if (own && !service.keys().has(SiteSchema.HOSTS)) {
                claimPaths(service, name, service.name());
            }
        }
        services.forEach(service -> claimHosts(service, partly));
        services.forEach(service -> service.port().ifPresent(port -> claimPort(service, port)));
    }

    /**
     * Registers a service's {@code hosts}, aliases and redirected hosts, and reports those that are already taken.
     *
     * @param partly the names of services that do not serve the whole host of the same name
     */
    private void claimHosts(DecodedServiceEntry service, Set<String> partly) {
        BiConsumer<String, ValueWithPosition<?>> whole =
                (host, by) -> (partly.contains(host) ? hosts : names).claim(host, by);
        DecodedValuesByKey keys = service.keys();
        Stream.concat(keys.list(SiteSchema.HOSTS).stream(), keys.list(ServiceSchema.ALIASES).stream())
                .forEach(host -> {
                    claimPaths(service, NodeLookup.lower(host.value()), host);
                    if (SiteSchema.paths(keys).isEmpty()) {
                        whole.accept(NodeLookup.lower(host.value()), host);
                    }
                });
        keys.located(SiteSchema.REDIRECTS)
                .ifPresent(all -> all.value().keySet().stream()
                        .filter(from -> !from.startsWith("/"))
                        .filter(from -> keys.list(ServiceSchema.ALIASES).stream()
                                .map(ValueWithPosition::value)
                                .noneMatch(from::equalsIgnoreCase))
                        .forEach(
                                from -> whole.accept(from, new ValueWithPosition<>(from, all.position(), all.path()))));
    }

    private void claimPaths(DecodedServiceEntry service, String host, ValueWithPosition<?> by) {
        SiteSchema.paths(service.keys()).forEach(path -> paths.claim(host + path, by));
    }

    private void claimPort(DecodedServiceEntry service, ValueWithPosition<Integer> port) {
        List<ValueWithPosition<String>> sniNames = service.keys().list(SiteSchema.SNI);
        if (sniNames.isEmpty()) {
            ports.claim(port.value(), port);
        }
        sniNames.forEach(name -> serverNames.claim(NodeLookup.lower(name.value()) + ":" + port.value(), name));
    }

    /**
     * Requires equal settings for what a proxy does before it knows the service: the addresses and the PROXY protocol
     * of a shared port, and TLS options on a shared host.
     */
    void agree(Service service, ValueWithPosition<?> at) {
        if (service.port().isPresent()) {
            agree(
                    service,
                    service.port().getAsInt(),
                    entryPoint -> Set.copyOf(entryPoint.proxies()),
                    at,
                    "port",
                    "accept_proxy");
            agree(service, service.port().getAsInt(), Site.EntryPoint::publicPort, at, "port", "value of public");
        } else {
            service.hosts()
                    .forEach(host -> agree(service, host, Site.EntryPoint::options, at, "host", "https.options"));
        }
    }

    private void agree(
            Service service,
            Object place,
            Function<Site.EntryPoint, Object> value,
            ValueWithPosition<?> at,
            String shared,
            String key) {
        Service other = first.computeIfAbsent(place, free -> service);
        if (!value.apply(other.site().entryPoint())
                .equals(value.apply(service.site().entryPoint()))) {
            errors.add(
                    at,
                    "shares a " + shared + " with " + other.name() + ", expected the same " + key
                            + " in both services");
        }
    }
}
