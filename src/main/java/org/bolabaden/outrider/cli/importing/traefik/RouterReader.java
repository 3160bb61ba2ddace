package org.bolabaden.outrider.cli.importing.traefik;

import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.cli.importing.draft.ImportedServiceDraft;
import org.bolabaden.outrider.cli.importing.draft.RuleScope;
import org.bolabaden.outrider.features.fleet.traefik.model.ConfigElement;
import org.bolabaden.outrider.features.fleet.traefik.model.EntryPoint;
import org.bolabaden.outrider.features.fleet.traefik.model.Middleware;
import org.bolabaden.outrider.features.fleet.traefik.model.Protocol;
import org.bolabaden.outrider.features.fleet.traefik.model.Router;
import org.bolabaden.outrider.features.fleet.traefik.model.RouterChain;
import org.bolabaden.outrider.features.fleet.traefik.model.TlsOptions;
import org.bolabaden.outrider.features.fleet.traefik.model.TraefikConfigTree;

/** Makes a service of one router, with all that a request passes from the entry point to the server. Pure. */
final class RouterReader {
    static final String NO_RULE = "its labels have no rule, so its host name comes from Traefik's defaultRule"
            + ContainerLabelConverter.DISCOVERY;

    // Other classes handle these keys: ConvertedRouter the rule and priority, RouterEntryPoint the entry points, and
    // RouterChainResolver
    // the rest.
    private static final String ELSEWHERE = "rule ruleSyntax priority entryPoints service middlewares parentRefs";

    private final MergedTraefikSources sources;
    private final Router router;
    private final boolean tcp;
    private final List<RouterEntryPoint> entryPoints;
    private final ImportedServiceDraft draft;
    private final UnconvertedKeyTracker keys;

    private RouterReader(MergedTraefikSources sources, Router router, String from, RuleScope scope) {
        this.sources = sources;
        this.router = router;
        this.tcp = router.protocol() == Protocol.TCP;
        this.entryPoints = RouterEntryPoint.of(router, sources.settings);
        String name = router.shortName().replaceFirst("@[^@]*$", "");
        this.draft = new ImportedServiceDraft(from, !tcp ? "" : name.isEmpty() ? "tcp" : name, scope);
        this.keys = UnconvertedKeyTracker.ofElement(router.definition());
    }

    static ConvertedRouter read(MergedTraefikSources sources, TraefikConfigSource source, Router router) {
        RouterRule rule = RouterRule.of(router);
        RouterReader reader =
                new RouterReader(sources, router, source.origin().apply(router.shortName()), rule.scope());
        Optional<String> leftOut = reader.convert();
        Stream.concat(source.closedBy().stream(), sources.settings.closedBy().stream())
                .forEach(reader.draft::close);
        return new ConvertedRouter(
                router,
                rule.taken(),
                reader.entryPoints,
                reader.draft,
                source.absent()
                        .or(reader::idle)
                        .or(() -> reader.redirect())
                        .or(rule::error)
                        .or(() -> leftOut));
    }

    private Optional<String> idle() {
        if (!router.parentRefs().isEmpty()) {
            return Optional.of("it gets requests through its parent routers, which services.yaml does not support");
        }
        if (!router.enabled()) {
            return Optional.of("Traefik has disabled it");
        }
        return entryPoints.isEmpty()
                ? Optional.of("the entry point redirects every request before this router gets it")
                : Optional.empty();
    }

    private Optional<String> redirect() {
        return !entryPoints.getFirst().tls()
                        && chains().getFirst().middlewares().stream().anyMatch(MiddlewareConverter::sendsToHttps)
                ? Optional.of("it only redirects HTTP to HTTPS, which Outrider does for every service")
                : Optional.empty();
    }

    private List<RouterChain> chains() {
        return sources.chains.chainsOf(
                router, entryPoints.isEmpty() ? "" : entryPoints.getFirst().entryPoint());
    }

    /** Converts the Traefik router into a service. Returns why the service has no backend; empty if it has one. */
    private Optional<String> convert() {
        keys.harmless(ELSEWHERE + " observability tls.domains");
        keys.dropped("respondingTimeouts").forEach(draft::lacks);
        List<RouterChain> chains = chains();
        List<Middleware> middlewares = chains.getFirst().middlewares();
        new MiddlewareConverter(sources, draft).convert(middlewares);
        if (chains.stream().anyMatch(chain -> !chain.middlewares().equals(middlewares))) {
            draft.close("middlewares that apply to only some of the router's Traefik services");
        }
        Stream.<ConfigElement>concat(Stream.of(router), chains.stream().flatMap(RouterReader::elements))
                .distinct()
                .forEach(this::closeIfUncertain);
        Optional<EntryPoint> entryPoint = entryPoints.stream()
                .findFirst()
                .map(first -> sources.settings.entryPoints().get(first.entryPoint()));
        entryPoint.ifPresent(known -> UnconvertedEntryPointSettings.convert(known, draft));
        entryPoints.stream().findFirst().ifPresent(this::entryPoint);
        tls(!tcp && router.tlsOptions().isEmpty() ? entryPoint : Optional.empty());
        keys.rest().forEach(key -> draft.close("the setting '" + key + "' of its Traefik router"));
        Optional<String> leftOut = new LoadBalancerConverter(sources, draft).convert(router);
        if (leftOut.isPresent() && draft.backends.isEmpty() && !LoadBalancerConverter.hasServers(chains)) {
            draft.close("the middleware or internal service that responds instead of a backend server");
        }
        if (middlewares.stream().anyMatch(MiddlewareConverter::sendsToHttps)
                && entryPoints.stream().noneMatch(RouterEntryPoint::tls)) {
            draft.close("its redirect to HTTPS");
        }
        return leftOut;
    }

    private static Stream<ConfigElement> elements(RouterChain chain) {
        return Stream.concat(chain.middlewares().stream(), chain.services().stream());
    }

    private void closeIfUncertain(ConfigElement element) {
        if (sources.isContested(router.protocol(), element)) {
            draft.close(element.name() + ", which is defined twice in different ways");
        }
        if (element instanceof Router) {
            return;
        }
        sources.closedBy(router.protocol(), element).forEach(draft::close);
    }

    private void entryPoint(RouterEntryPoint first) {
        first.limit()
                .ifPresent(limit -> draft.close("the restriction that the router listens at " + limits() + " only"));
        if (tcp) {
            draft.notes.add("set 'port' to the port of Traefik's entry point " + String.join(", ", router.entryPoints())
                    + ", and remove that entry point from Traefik so that HAProxy can bind the port");
            return;
        }
        if (first.limit().isEmpty() && !first.tls() && sources.hasHttps()) {
            // Serving this plain HTTP router by HTTPS could expose it: port 80 may have been for the home network,
            // while port 443 is public or needs a login.
            draft.close("its restriction to plain HTTP (Outrider would also expose it over HTTPS)");
        }
        if (first.limit().isEmpty()) {
            entryPoints.stream()
                    .filter(other -> !other.isTlsAtPort80())
                    .flatMap(other -> other.limit().stream())
                    .forEach(name -> draft.lacks("the entry point " + name));
        }
        boolean certain = !router.entryPoints().isEmpty()
                || !sources.settings.entryPoints().isEmpty();
        if (certain
                && entryPoints.stream()
                        .anyMatch(one -> !one.tls() && one.limit().isEmpty())) {
            draft.notes.add("Traefik also served it over plain HTTP, which is now redirected to HTTPS unless you add"
                    + " https: {required: false}");
        }
    }

    private String limits() {
        return entryPoints.stream().flatMap(one -> one.limit().stream()).collect(Collectors.joining(", "));
    }

    /** A router without TLS settings of its own gets those of the entry point. */
    private void tls(Optional<EntryPoint> defaults) {
        TraefikConfigTree inherited =
                defaults.map(known -> known.definition().at("http", "tls")).orElse(TraefikConfigTree.MISSING);
        String resolver = keys.take("tls.certResolver").text()
                + inherited.at("certResolver").text();
        String options =
                keys.take("tls.options").text() + inherited.at("options").text();
        boolean passthrough = tcp && keys.take("tls.passthrough").exists();
        if (passthrough || entryPoints.isEmpty() || !entryPoints.getFirst().tls()) {
            return;
        }
        if (tcp) {
            draft.keys.put("certificate", "secrets/" + draft.name + ".pem");
            draft.notes.add("put the service's TLS certificate and key into the file that 'certificate' names");
        } else if (!resolver.isEmpty()) {
            draft.mapping("https").put("resolver", resolver);
        }
        if (options.matches("|default(@file)?")) {
            Optional.ofNullable(sources.config.tlsOptions().get(TlsOptions.DEFAULT))
                    .filter(own ->
                            own.asksForClientCertificate() || !own.unknownKeys().isEmpty())
                    .ifPresent(own -> draft.close("the default TLS options, which may ask for a client certificate"));
        } else if (tcp || draft.scope.hosts().stream().anyMatch(host -> host.contains("*"))) {
            draft.close("its TLS options " + options);
        } else {
            draft.mapping("https").put("options", router.qualify(options));
            draft.notes.add("keep the TLS options " + options
                    + " in Traefik's file provider; only Traefik can apply them,"
                    + " so if HAProxy is your HTTP proxy, it answers 503 for this service");
        }
    }
}
