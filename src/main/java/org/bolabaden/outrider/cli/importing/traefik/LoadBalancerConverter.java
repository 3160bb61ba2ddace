package org.bolabaden.outrider.cli.importing.traefik;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.bolabaden.outrider.cli.importing.draft.ImportedServiceDraft;
import org.bolabaden.outrider.core.config.yaml.DurationText;
import org.bolabaden.outrider.features.fleet.traefik.model.Protocol;
import org.bolabaden.outrider.features.fleet.traefik.model.Router;
import org.bolabaden.outrider.features.fleet.traefik.model.RouterChain;
import org.bolabaden.outrider.features.fleet.traefik.model.TraefikConfigTree;
import org.bolabaden.outrider.features.fleet.traefik.model.TraefikService;

/** Converts a router's service into keys of services.yaml: its servers, their check, and their protocol. */
final class LoadBalancerConverter {
    private static final int MAX_SERVICES = 100;

    private record Server(String url, boolean ownHost, Optional<Integer> weight) {
        String scheme() {
            return url.replaceFirst("://.*", "");
        }
    }

    private final MergedTraefikSources sources;
    private final ImportedServiceDraft draft;
    private final Set<String> seen = new HashSet<>();
    private final List<Server> servers = new ArrayList<>();
    private final List<String> lost = new ArrayList<>();

    LoadBalancerConverter(MergedTraefikSources sources, ImportedServiceDraft draft) {
        this.sources = sources;
        this.draft = draft;
    }

    /** Returns false if Traefik answers these requests itself, or does not show their servers. */
    static boolean hasServers(List<RouterChain> chains) {
        return chains.stream()
                .flatMap(chain -> chain.services().stream())
                .anyMatch(service -> !service.servers().isEmpty());
    }

    /** Adds the Traefik router's servers to the imported service as backends, or returns why there are none. */
    Optional<String> convert(Router router) {
        draft.pool = router.service();
        service(router.protocol(), router.service());
        boolean weighted = servers.stream().anyMatch(server -> server.weight.isPresent());
        boolean mixed = !draft.isTcp()
                && servers.stream().map(Server::scheme).distinct().count() > 1;
        for (Server server : servers) {
            String place = draft.isTcp() ? server.url : place(server, mixed);
            if (weighted) {
                draft.backend(place, server.weight.orElse(1));
            } else {
                draft.backend(place);
            }
        }
        if (servers.isEmpty()) {
            return Optional.of(lost.stream().findFirst().orElse("its Traefik service has no server"));
        }
        lost.forEach(draft::lacks);
        return Optional.empty();
    }

    private void service(Protocol protocol, String name) {
        if (seen.size() > MAX_SERVICES || !seen.add(name)) {
            return;
        }
        TraefikService service = sources.config.of(protocol).services().get(name);
        if (name.endsWith("@internal")) {
            lost.add("it routes to Traefik's internal service " + name);
        } else if (service == null) {
            lost.add("its Traefik service is not defined in the imported files"
                    + (name.isEmpty() ? "" : ": " + name + " is missing"));
        } else {
            UnconvertedKeyTracker keys = UnconvertedKeyTracker.ofElement(service.definition());
            // Mark the Traefik service's key "middlewares" as handled, since RouterChainResolver reads it.
            keys.harmless("middlewares");
            balancer(service, keys);
            parts(service, keys);
            keys.rest().forEach(key -> draft.close("the setting '" + key + "' of the Traefik service " + name));
        }
    }

    /**
     * Follows the parts of a weighted, failover or mirroring service. Mirrors and parts without weight are left out,
     * since they answer no client.
     */
    private void parts(TraefikService service, UnconvertedKeyTracker keys) {
        for (String kind : keys.dropped("weighted highestRandomWeight failover mirroring")) {
            TraefikConfigTree own = keys.take(kind);
            draft.lacks(
                    kind.equals("mirroring")
                            ? "the mirrors of " + service.name()
                            : kind
                                    + " load balancing; its servers are merged into one pool, in which each node"
                                    + " prefers its local servers");
            Stream.concat(
                            own.at("services").items().stream()
                                    .filter(part -> part.at("weight").node().asInt(1) > 0)
                                    .map(part -> part.at("name")),
                            Stream.of(own.at("service"), own.at("fallback")))
                    .filter(TraefikConfigTree::exists)
                    .forEach(part -> service(service.protocol(), service.qualify(part.text())));
        }
        service.unknownKeys()
                .forEach(key -> draft.close("the setting '" + key + "' of the Traefik service " + service.name()));
    }

    private void balancer(TraefikService service, UnconvertedKeyTracker keys) {
        boolean ownHost = keys.take("loadBalancer.passHostHeader").text().equalsIgnoreCase("false");
        lost.addAll(sources.unreachable(service));
        for (TraefikConfigTree server : keys.take("loadBalancer.servers").items()) {
            UnconvertedKeyTracker own = new UnconvertedKeyTracker(server);
            String url = own.take(draft.isTcp() ? "address" : "url").text();
            TraefikConfigTree weight = own.take("weight");
            // With preservePath, the URL's path keeps clients from the server's other paths. services.yaml cannot
            // express that, so the imported service refuses all clients.
            own.dropped("preservePath tls").forEach(key -> draft.close(key + " of a server"));
            own.rest().forEach(key -> draft.close("the setting '" + key + "' in loadBalancer.servers"));
            boolean reached = sources.reaches(service, url);
            if (reached && !url.isEmpty()) {
                servers.add(new Server(
                        url,
                        ownHost,
                        weight.exists() ? Optional.of(weight.node().asInt(1)) : Optional.empty()));
            }
        }
        if (keys.take("loadBalancer.sticky").exists()) {
            draft.keys.put("sticky", true);
        }
        ServersTransportConverter transport = new ServersTransportConverter(sources, draft);
        transport.sendProxy(keys.take("loadBalancer.proxyProtocol"));
        keys.harmless("loadBalancer.responseForwarding loadBalancer.terminationDelay");
        if (!keys.take("loadBalancer.strategy").text().matches("|wrr")) {
            draft.lacks("strategy");
        }
        keys.dropped("loadBalancer.passiveHealthCheck").forEach(draft::lacks);
        check(keys.take("loadBalancer.healthCheck"));
        transport.convert(
                service.protocol(),
                keys.take("loadBalancer.serversTransport").text(),
                servers.stream().anyMatch(server -> server.scheme().equals("https")));
    }

    /** Converts the health check. An unknown key only gets a note, since no key of a check keeps a client out. */
    private void check(TraefikConfigTree check) {
        UnconvertedKeyTracker keys = new UnconvertedKeyTracker(check);
        for (String key :
                keys.dropped(draft.isTcp() ? "interval timeout port" : "path method interval timeout port hostname")) {
            draft.mapping("check")
                    .put(key.replace("hostname", "host"), keys.take(key).text());
        }
        keys.rest().forEach(key -> draft.lacks("healthCheck." + key));
    }

    /**
     * Returns a server as a backend. A backend given by URL gets its own name as Host, and one given by host and port
     * gets the client's.
     */
    private String place(Server server, boolean mixed) {
        String scheme = server.scheme();
        String authority = server.url.replaceFirst("^\\w+://([^/]*@)?([^/]*).*", "$2");
        if (mixed && !server.ownHost && !scheme.equals("http")) {
            draft.notes.add(authority
                    + " now receives its own address as the Host header instead of the host that the client requested,"
                    + " because the service's servers use different URL schemes");
        }
        if (server.ownHost || (mixed && !scheme.equals("http"))) {
            return scheme + "://" + authority;
        }
        if (!scheme.equals("http")) {
            draft.keys.put("protocol", scheme);
        }
        return authority.matches(".*:[0-9]+") ? authority : authority + (scheme.equals("https") ? ":443" : ":80");
    }

    /**
     * Converts a servers transport of Traefik into keys of services.yaml, which say how the edge connects to the backends.
     */
    record ServersTransportConverter(MergedTraefikSources sources, ImportedServiceDraft draft) {
        /**
         * Converts the transport of that name, or the default one of the static configuration.
         *
         * @param https whether a server speaks TLS
         */
        void convert(Protocol protocol, String name, boolean https) {
            boolean usual = name.matches("|default(@internal)?");
            TraefikConfigTree transport = usual ? TraefikConfigTree.MISSING : sources.transport(protocol, name);
            if (usual && protocol == Protocol.HTTP && https) {
                transport = sources.settings.tree().at("serversTransport");
            } else if (!usual && !transport.exists()) {
                draft.lacks("the serversTransport " + name);
            }
            UnconvertedKeyTracker keys = new UnconvertedKeyTracker(transport);
            List<String> cas = keys.take("rootCAs").texts();
            if (keys.take("insecureSkipVerify").exists()) {
                draft.mapping("tls").put("verify", false);
            } else if (!cas.isEmpty()) {
                draft.mapping("tls").put("ca", cas.getFirst());
                cas.stream().skip(1).findAny().ifPresent(more -> draft.lacks("all rootCAs but the first"));
            }
            keys.dropped("serverName")
                    .forEach(key -> draft.mapping("tls")
                            .put("server_name", keys.take(key).text()));
            DurationText.parse(keys.take("forwardingTimeouts.responseHeaderTimeout")
                            .text())
                    .filter(Duration::isPositive)
                    .ifPresent(time -> draft.keys.put("timeout", DurationText.of(time)));
            sendProxy(keys.take("proxyProtocol"));
            keys.dropped(
                            "forwardingTimeouts.dialTimeout forwardingTimeouts.idleConnTimeout forwardingTimeouts.readIdleTimeout"
                                    + " forwardingTimeouts.pingTimeout maxIdleConnsPerHost disableHTTP2 certificates minVersion maxVersion"
                                    + " cipherSuites dialTimeout dialKeepAlive terminationDelay")
                    .forEach(draft::lacks);
            keys.rest().forEach(key -> draft.close("the key " + key + " of the serversTransport " + name));
        }

        void sendProxy(TraefikConfigTree settings) {
            if (settings.exists()) {
                draft.keys.put("send_proxy", "v" + settings.at("version").node().asInt(2));
            }
        }
    }
}
