package org.bolabaden.outrider.apply.render.model;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.bolabaden.outrider.config.registry.EdgeScheme;
import org.bolabaden.outrider.config.registry.NodeSettings;
import org.bolabaden.outrider.config.registry.RouteVariant;
import org.bolabaden.outrider.fleet.traefik.model.EntryPointTls;
import org.bolabaden.outrider.fleet.traefik.model.Rule;
import org.bolabaden.outrider.fleet.traefik.model.TlsOptions;
import org.bolabaden.outrider.fleet.traefik.model.UnnamedHosts;

/**
 * Chooses the {@link RuleForm} of Outrider's routers. Pure.
 *
 * <p>A router that names a host would cancel the TLS options that a label gives this host later, perhaps while Outrider is stopped. So a
 * router names its host only where nothing else works: to give it TLS options, or to get its connections before a rival. The same holds
 * while Traefik's API has never shown whether there are such options or rivals.
 */
public final class RuleForms {
    /** The forms for a Traefik whose API has never answered. */
    public static final RuleForms UNKNOWN = new RuleForms(List.of());

    private static final String INHERITED = UnnamedHosts.placeholder("inherited");

    private final Map<String, Place> entryPoints = new HashMap<>();

    private record Place(EntryPointTls tls, List<Rule> rivals) {
        boolean hasRival(String host) {
            return rivals.stream().anyMatch(rule -> rule.mayTake(host));
        }

        Optional<String> optionsOf(String host) {
            return Optional.ofNullable(tls.hosts().get(host));
        }

        boolean handsDownNothing() {
            return tls.understood() && tls.resolver().isEmpty() && tls.options().equals(TlsOptions.DEFAULT);
        }
    }

    /**
     * The TLS of the routers for a discovered route.
     *
     * @param own false if they have no {@code tls}, or only the entry point's
     * @param options the TLS options that they name; empty for none
     */
    record OfRoute(boolean own, String options, RuleForm form) {}

    public RuleForms(List<EntryPointTls> known) {
        known.forEach(one -> entryPoints.put(
                one.name(),
                new Place(one, one.rivals().stream().map(Rule::readOrGuess).toList())));
    }

    /**
     * Chooses for a discovered route. The options that a router of the user's gives the host go before the owner's.
     *
     * @param onlyHere true if this node runs the only container, whose label names the host
     * @param resolver that of watcher.yaml
     */
    OfRoute ofRoute(
            String host, RouteVariant variant, EdgeEntryPoint entryPoint, boolean onlyHere, Optional<String> resolver) {
        boolean own = entryPoint.tls() || variant.tlsOptions().isPresent();
        OfRoute byName = new OfRoute(own, variant.tlsOptions().orElse(""), RuleForm.BY_NAME);
        Place at = entryPoints.get(entryPoint.entryPoint());
        if (variant.scheme() != EdgeScheme.HTTPS || (!own && (at == null || !at.tls.understood()))) {
            return byName;
        }
        if (at == null) {
            return variant.tlsOptions().isPresent() ? byName : withOwnTls(TlsOptions.DEFAULT, resolver);
        }
        String options = variant.tlsOptions().orElse(own ? TlsOptions.DEFAULT : at.tls.options());
        Optional<String> ofUser = at.optionsOf(host);
        if (!ofUser.orElse(options).equals(options)) {
            return withOwnTls(ofUser.filter(at.tls.harmless()::contains).orElse(options), resolver);
        }
        if (!onlyHere && (!options.equals(TlsOptions.DEFAULT) || at.hasRival(host))) {
            return byName;
        }
        if (own) {
            return withOwnTls(options, resolver);
        }
        return at.tls.resolver().isEmpty()
                ? new OfRoute(false, "", new RuleForm(INHERITED, ""))
                : new OfRoute(false, written(options), new RuleForm(placeholder(options), at.tls.resolver()));
    }

    private static OfRoute withOwnTls(String options, Optional<String> resolver) {
        return new OfRoute(true, written(options), new RuleForm(placeholder(options), resolver.orElse("")));
    }

    private static String written(String options) {
        return options.equals(TlsOptions.DEFAULT) ? "" : options;
    }

    private static String placeholder(String options) {
        return UnnamedHosts.placeholder(
                options.equals(TlsOptions.DEFAULT) ? options : "options-" + Integer.toHexString(options.hashCode()));
    }

    /** Chooses for the routers of a service in services.yaml that name no TLS options. */
    RuleForm ofService(List<String> hosts, NodeSettings.Traefik settings, Optional<String> resolver) {
        List<Place> places = places(settings.httpsEntryPoint().or(settings::httpEntryPoint));
        if (places.isEmpty() || places.stream().anyMatch(at -> hosts.stream().anyMatch(at::hasRival))) {
            return RuleForm.BY_NAME;
        }
        if (settings.httpsEntryPoint().isPresent()) {
            return new RuleForm(placeholder(TlsOptions.DEFAULT), resolver.orElse(""));
        }
        return places.stream().allMatch(Place::handsDownNothing) ? new RuleForm(INHERITED, "") : RuleForm.BY_NAME;
    }

    /** Returns true if a router of the user's gives the host other TLS options than a service's routers have, which name those or none. */
    boolean hasOtherOptions(String host, String named, NodeSettings.Traefik settings) {
        String own = named.isEmpty() ? TlsOptions.DEFAULT : TlsOptions.inFile(named);
        return places(settings.httpsEntryPoint()).stream()
                .anyMatch(at -> at.optionsOf(host)
                        .filter(options ->
                                !options.equals(settings.httpsEntryPoint().isPresent() ? own : at.tls.options()))
                        .isPresent());
    }

    /**
     * Returns the placeholder that the catch-all without {@code tls} names, so that it leaves {@code HostSNI(`*`)} its connections. It is
     * empty if there is no such rival, and an inherited resolver would order a certificate for it.
     */
    String ofCatchAll(NodeSettings.Traefik settings) {
        List<Place> places = places(settings.httpEntryPoint());
        boolean orders = places.stream().anyMatch(at -> !at.tls.resolver().isEmpty());
        return orders && places.stream().noneMatch(at -> at.hasRival(INHERITED)) ? "" : INHERITED;
    }

    /** Returns what decides the TLS at that entry point; empty if Traefik's API has not shown it. */
    Optional<EntryPointTls> tlsAt(String entryPoint) {
        return Optional.ofNullable(entryPoints.get(entryPoint)).map(Place::tls);
    }

    private List<Place> places(Optional<String> named) {
        return entryPoints.values().stream()
                .filter(at -> named.map(at.tls.name()::equals).orElse(true))
                .toList();
    }
}
