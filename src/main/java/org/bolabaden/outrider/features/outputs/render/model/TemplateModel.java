package org.bolabaden.outrider.features.outputs.render.model;

import io.quarkus.runtime.annotations.RegisterForReflection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What a template sees: the registry with every decision made. Names are those that templates write, {@code
 * {service.localFirst}}; docs/reference/templates.md lists them. Texts are as the registry has them: a template quotes
 * those that are free text with {@code .haproxy} or {@code .yaml} (see {@code Quoting}).
 *
 * @param version of Outrider
 * @param registry the version of the registry
 * @param node this node's name
 * @param haproxy the socket and the bind addresses of this node's HAProxy
 * @param traefik the names of the entry points of this node's Traefik
 * @param http the services of the {@code http} section, in the registry's order
 * @param tcp the services of the {@code tcp} section, in the registry's order
 * @param edgeRouters the routers by which Traefik forwards requests for routes that were discovered on other nodes
 * @param hop what both proxies need to carry those requests to the other nodes
 * @param maintenance the sites that are closed
 */
@RegisterForReflection
public record TemplateModel(
        String version,
        String registry,
        String node,
        HaproxyModel haproxy,
        TraefikModel traefik,
        List<ServiceModel> http,
        List<ServiceModel> tcp,
        List<HopRouter> edgeRouters,
        HopModel hop,
        MaintenancePagesModel maintenance)
        implements DocumentedTemplateType {

    public TemplateModel {
        http = List.copyOf(http);
        tcp = List.copyOf(tcp);
        edgeRouters = List.copyOf(edgeRouters);
    }

    /** All services, {@code http} first. */
    public List<ServiceModel> services() {
        return Stream.concat(http.stream(), tcp.stream()).toList();
    }

    /** The distinct times of the services' caches, in seconds, ascending. */
    public List<Long> cacheTimes() {
        return http.stream()
                .map(ServiceModel::cache)
                .filter(Objects::nonNull)
                .map(CacheModel::seconds)
                .distinct()
                .sorted()
                .toList();
    }

    /** The http services with more than one server that is reached through its node's edge. */
    public List<ServiceModel> severalEdges() {
        return http.stream().filter(service -> service.edges().size() > 1).toList();
    }

    /**
     * The name of the http services' frontend. HAProxy 3.3 and later refuse a frontend that is named like a backend.
     */
    public String httpFrontend() {
        boolean taken = http.stream().anyMatch(service -> service.name().equals("outrider"));
        return taken ? "outrider:http" : "outrider:edge";
    }

    /** The http services that have their own settings for verifying their https servers. */
    public List<ServiceModel> ownTls() {
        return http.stream().filter(ServiceModel::hasOwnTls).toList();
    }

    /**
     * Returns true if HAProxy binds a port for the hop or a tcp service. Services that share a port are bound together.
     */
    public boolean bindsTcp() {
        Set<Integer> ports = tcp.stream().map(ServiceModel::port).collect(Collectors.toCollection(HashSet::new));
        tcp.stream().filter(service -> !service.notBound().isEmpty()).forEach(service -> ports.remove(service.port()));
        return !hop.bind().isEmpty() || !ports.isEmpty();
    }

    /** Returns true if a tcp service can get another primary, and no Sentinel would demote the former one. */
    public boolean hasStandbys() {
        return tcp.stream()
                .anyMatch(service -> service.primary()
                        && !service.sentinel()
                        && service.servers().size() > 1);
    }

    /** The site settings of all services together. */
    public CombinedSiteRoutingRules sites() {
        return new CombinedSiteRoutingRules(http, tcp);
    }

    /** Returns the model with this machine's support for IPv6, and with what is kept from the previous file. */
    public static TemplateModel complete(TemplateModel model, Ipv6Model ipv6, PreservedConfigModel kept) {
        return new TemplateModel(
                model.version,
                model.registry,
                model.node,
                model.haproxy.completed(ipv6, kept),
                model.traefik,
                model.http,
                model.tcp,
                model.edgeRouters,
                model.hop,
                model.maintenance);
    }

    /**
     * Returns the model without the ports of some tcp services. {@code reasons} says for each name why its port is not
     * bound.
     */
    public static TemplateModel notBinding(TemplateModel model, Map<String, String> reasons) {
        List<ServiceModel> some = model.tcp.stream()
                .map(service -> Optional.ofNullable(reasons.get(service.name()))
                        .map(service::notBound)
                        .orElse(service))
                .toList();
        return new TemplateModel(
                model.version,
                model.registry,
                model.node,
                model.haproxy,
                model.traefik,
                model.http,
                some,
                model.edgeRouters,
                model.hop,
                model.maintenance);
    }

    /** Returns the model without the http services of these names. */
    TemplateModel without(Set<String> names) {
        List<ServiceModel> others =
                http.stream().filter(service -> !names.contains(service.name())).toList();
        return new TemplateModel(version, registry, node, haproxy, traefik, others, tcp, edgeRouters, hop, maintenance);
    }

    /** Returns the model without the listener of the PROXY hop. */
    public static TemplateModel withoutHop(TemplateModel model) {
        return new TemplateModel(
                model.version,
                model.registry,
                model.node,
                model.haproxy,
                model.traefik,
                model.http,
                model.tcp,
                model.edgeRouters,
                HopModel.NONE,
                model.maintenance.unbound());
    }

    /**
     * Returns the model without anything that HAProxy takes over its runtime socket: states, weights, addresses, and
     * the servers that can be added at run time. While a file rendered from it stays the same, no reload is needed.
     */
    TemplateModel structure(UnaryOperator<ServiceModel> ofService) {
        return new TemplateModel(
                version,
                "",
                node,
                haproxy,
                traefik,
                http.stream().map(ofService).toList(),
                tcp.stream().map(ofService).toList(),
                List.of(),
                hop.structure(),
                new MaintenancePagesModel(maintenance.bind(), maintenance.pages(), List.of(), List.of()));
    }
}
