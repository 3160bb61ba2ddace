package org.bolabaden.outrider.features.fleet.discovery.localroutes;

import java.util.List;
import java.util.Optional;
import org.bolabaden.outrider.core.config.DiscoveryRules;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.features.fleet.discovery.routes.NodeRouteValidator;
import org.bolabaden.outrider.features.fleet.ownership.NodeSubdomainMatcher;
import org.bolabaden.outrider.features.fleet.traefik.model.HostPatterns;
import org.bolabaden.outrider.features.fleet.traefik.model.Middleware;
import org.bolabaden.outrider.features.fleet.traefik.model.Protocol;
import org.bolabaden.outrider.features.fleet.traefik.model.Router;
import org.bolabaden.outrider.features.fleet.traefik.model.RouterChainResolver;
import org.bolabaden.outrider.features.fleet.traefik.model.Rule;
import org.bolabaden.outrider.features.fleet.traefik.model.RuleHostCoverage;
import org.bolabaden.outrider.features.fleet.traefik.model.TlsOptions;
import org.bolabaden.outrider.features.fleet.traefik.model.TraefikConfig;
import org.bolabaden.outrider.support.names.ClaimedHost;
import org.bolabaden.outrider.support.observe.PrintableText;

/**
 * Says why a router of this node, or one of its hosts, cannot be shared with other nodes by either kind of hop. Pure.
 *
 * @param self this node; a host that contains its name is not shared
 * @param rules the rules of services.yaml for hosts
 * @param copyLabels the labels' {@code X-Outrider-Copies} settings
 */
public record LocalOnlyRouterReasons(NodeName self, DiscoveryRules rules, TraefikConfig config, CopyLabels copyLabels) {
    private static final int MAX_ERROR = 300;

    public LocalOnlyRouterReasons(NodeName self, DiscoveryRules rules, TraefikConfig config) {
        this(self, rules, config, CopyLabels.of(config, rules));
    }

    /** Returns why the router is not shared, whichever entry point it listens at; empty if it can be shared. */
    Optional<String> ofRouter(Router router) {
        if (!router.enabled()) {
            return Optional.of("Traefik found an error in this router, and does not serve it"
                    + (router.errors().isEmpty() ? "" : ": " + PrintableText.line(router.errors(), MAX_ERROR)));
        }
        if (router.service().endsWith("@internal") && !onlyRedirects(router)) {
            return Optional.of("it leads to Traefik's own service " + router.service());
        }
        Optional<Rule> rule = router.rule();
        if (rule.isEmpty()) {
            return Optional.of("its rule cannot be read: " + router.ruleFault().orElse(""));
        }
        Optional<String> byTls = ofTls(router);
        boolean namesNone =
                rule.get().hosts().isEmpty() && HostPatterns.in(rule.get()).isEmpty();
        if (byTls.isEmpty() && (namesNone || rule.get().reachOfAnyHost() != RuleHostCoverage.NOTHING)) {
            return Optional.of("its rule is not limited to a host name");
        }
        return byTls;
    }

    /**
     * Returns true if the router works, and nothing says that its owner wants it on this node alone. Traefik's own
     * services and a catch-all belong to their node.
     *
     * @param hosts the names and patterns for which the router is not shared
     */
    boolean isMeantForAllNodes(Router router, List<String> hosts) {
        if (!router.enabled() || router.service().endsWith("@internal") || router.isCatchAll()) {
            return false;
        }
        return hosts.isEmpty()
                || hosts.stream()
                        .anyMatch(host -> new ClaimedHost(host).isFull()
                                && ofClaimed(host).isEmpty());
    }

    private boolean onlyRedirects(Router router) {
        List<String> own = router.middlewares();
        return router.service().equals("noop@internal")
                && RouterChainResolver.flatten(Protocol.HTTP, config.http().middlewares(), own).stream()
                        .anyMatch(Middleware::redirects);
    }

    /** Returns why no other node can terminate the router's TLS in this node's place; empty if one can. */
    Optional<String> ofTls(Router router) {
        return router.tlsOptions()
                .flatMap(name -> Optional.ofNullable(config.tlsOptions().get(name))
                        .map(LocalOnlyRouterReasons::fault)
                        .orElseGet(() -> router.hasOwnTlsOptions()
                                ? Optional.of("are not defined in Traefik's dynamic directory, so Outrider cannot"
                                        + " tell whether they ask for a"
                                        + " client certificate")
                                : Optional.empty())
                        .map(why -> "its TLS options " + name + " " + why));
    }

    /**
     * Returns why TLS options keep a router from being shared. Default options that only offer to take a client
     * certificate do not, since they leave every site of the node open to clients without one.
     */
    static Optional<String> fault(TlsOptions options) {
        boolean optional = options.name().equals(TlsOptions.DEFAULT)
                && options.definition()
                        .at("clientAuth", "clientAuthType")
                        .text()
                        .matches("RequestClientCert|VerifyClientCertIfGiven");
        if (options.asksForClientCertificate() && !optional) {
            return Optional.of("ask for a client certificate, which another node cannot pass on");
        }
        return Optional.of(options.unknownKeys())
                .filter(keys -> !keys.isEmpty())
                .map(keys -> "have a key that Outrider does not know (" + String.join(", ", keys) + ")");
    }

    /**
     * Returns why each node keeps that host to itself; empty if the host is shared. The other hosts of the same rule
     * are still shared.
     */
    Optional<String> ofHost(String host) {
        return NodeRouteValidator.isFullName(host)
                ? ofClaimed(host)
                : Optional.of(host + " is not a fully qualified host name");
    }

    /** Returns why each node keeps a name or a pattern to itself, whether or not services.yaml has an entry for it. */
    Optional<String> ofClaimed(String host) {
        if (NodeSubdomainMatcher.names(host, self)) {
            return Optional.of(host + " has this node's name in it, so only this node serves it");
        }
        Optional<String> byCopies = copyLabels.whyLocalOnly(host);
        if (byCopies.isEmpty() && !rules.takes(host)) {
            return Optional.of(
                    rules.isKeptByLabel(host)
                            ? CopyLabels.KEPT_BY_LABEL
                            : "discovery.names in services.yaml excludes " + host + " from sharing between nodes");
        }
        return byCopies;
    }
}
