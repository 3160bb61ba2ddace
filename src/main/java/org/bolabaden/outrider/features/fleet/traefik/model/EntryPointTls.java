package org.bolabaden.outrider.features.fleet.traefik.model;

import io.quarkus.runtime.annotations.RegisterForReflection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.bolabaden.outrider.support.json.JsonRecord;

/**
 * What decides at one entry point how Traefik ends the TLS of a host, apart from Outrider's routers. Pure.
 *
 * @param options the full name of the TLS options that a router without {@code tls} inherits
 * @param resolver the inherited certificate resolver, if it takes its names from the routers' rules; else empty
 * @param understood false if a router would inherit a key that Outrider does not know
 * @param rivals the rules that get a host's connections unless a router names it: TCP routers, and wildcards with TLS
 *     options
 * @param hosts the TLS options that the user's routers give their hosts, where these are not the default ones
 * @param harmless the options besides the default ones that certainly ask for no client certificate
 * @param defaultHosts the other hosts of the user's routers. None while there are only default options, so that a new
 *     container does not change what is stored
 */
@RegisterForReflection
public record EntryPointTls(
        String name,
        String options,
        String resolver,
        boolean understood,
        List<String> rivals,
        Map<String, String> hosts,
        List<String> harmless,
        List<String> defaultHosts)
        implements JsonRecord {

    /** Reads all entry points for TCP. */
    public static List<EntryPointTls> of(TraefikConfig config) {
        return config.entryPoints().values().stream()
                .filter(one -> !one.udp())
                .map(one -> of(one, config))
                .toList();
    }

    private static EntryPointTls of(EntryPoint at, TraefikConfig config) {
        TraefikConfigTree tls = at.definition().at("http", "tls");
        // A router that Traefik has disabled still gives its hosts their TLS options.
        List<Router> https = withTls(config.http(), at).toList();
        Map<String, String> hosts = optionsInForce(https, at);
        boolean onlyDefaults = Stream.concat(at.tlsOptions().stream(), config.tlsOptions().keySet().stream())
                .allMatch(TlsOptions.DEFAULT::equals);
        return new EntryPointTls(
                at.name(),
                at.tlsOptions().map(TlsOptions::inFile).orElse(TlsOptions.DEFAULT),
                tls.at("domains").items().isEmpty() ? tls.at("certResolver").text() : "",
                at.unknownKeys().stream().noneMatch(key -> key.startsWith("http.tls.")),
                Stream.concat(withTls(config.tcp(), at).filter(Router::enabled).map(Router::ruleText), wildcards(https))
                        .distinct()
                        .toList(),
                hosts,
                config.tlsOptions().values().stream()
                        .filter(one -> !one.name().equals(TlsOptions.DEFAULT)
                                && !one.asksForClientCertificate()
                                && one.unknownKeys().isEmpty())
                        .map(TlsOptions::name)
                        .toList(),
                onlyDefaults ? List.of() : otherHosts(https, hosts.keySet()));
    }

    private static List<String> otherHosts(List<Router> https, Set<String> withOptions) {
        return https.stream()
                .flatMap(router -> hostsOf(router).stream())
                .filter(host -> !withOptions.contains(host))
                .distinct()
                .sorted()
                .toList();
    }

    private static Stream<Router> withTls(TraefikConfig.Routing routing, EntryPoint at) {
        return routing.routers().values().stream()
                .filter(router -> router.entryPoints().contains(at.name())
                        && router.tlsOptions().isPresent()
                        && !router.isOwn());
    }

    private static Stream<String> wildcards(List<Router> https) {
        return https.stream()
                .filter(Router::hasOwnTlsOptions)
                .flatMap(router -> router.rule().stream())
                .flatMap(Rule::matchers)
                .filter(matcher -> matcher.name().equals("host") && matcher.takesUnnamedHosts())
                .map(Rule::text);
    }

    /**
     * A host whose routers differ has the default options. Since 3.7.3 Traefik renames these routers, and their other
     * hosts have them too.
     */
    private static Map<String, String> optionsInForce(List<Router> https, EntryPoint at) {
        Map<String, String> options = new TreeMap<>();
        https.forEach(router -> hostsOf(router)
                .forEach(host -> options.merge(
                        host,
                        router.tlsOptions().orElseThrow(),
                        (one, other) -> one.equals(other) ? one : TlsOptions.DEFAULT)));
        options.values().removeIf(TlsOptions.DEFAULT::equals);
        https.stream()
                .filter(router -> router.name().startsWith(at.name() + "-conflicted-")
                        && !options.keySet().containsAll(hostsOf(router)))
                .toList()
                .forEach(router -> options.keySet().removeAll(hostsOf(router)));
        return options;
    }

    private static Set<String> hostsOf(Router router) {
        return router.rule().map(Rule::hosts).orElse(Set.of());
    }
}
