package org.bolabaden.outrider.features.fleet.discovery.localroutes;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.DiscoveryRules;
import org.bolabaden.outrider.core.config.routes.CopyPolicy;
import org.bolabaden.outrider.core.config.routes.CopySettingKeys;
import org.bolabaden.outrider.features.fleet.traefik.model.HostPatterns;
import org.bolabaden.outrider.features.fleet.traefik.model.LabelConfigParser;
import org.bolabaden.outrider.features.fleet.traefik.model.Middleware;
import org.bolabaden.outrider.features.fleet.traefik.model.Router;
import org.bolabaden.outrider.features.fleet.traefik.model.RouterChainResolver;
import org.bolabaden.outrider.features.fleet.traefik.model.TraefikConfig;
import org.bolabaden.outrider.support.names.ClaimedHost;

/**
 * What this node's labels say about copies of each host on other nodes: pool them, use one at a time, or share nothing.
 * One router's label holds for all routers of its hosts, but a container without a label has one holder
 * whatever the other containers of its hosts say. Pure.
 *
 * @param policies the strictest setting of each host that has one
 * @param kept why a host is not shared with other nodes
 * @param ofContainers the setting of the container behind each router, and the strictest of those for each host
 */
record CopyLabels(Map<String, CopyPolicy> policies, Map<String, String> kept, Map<String, CopyPolicy> ofContainers) {
    static final String KEPT_BY_LABEL =
            "its container has outrider.enable=false or outrider.copies=this-node-only, or a label that Outrider does not understand";

    static CopyLabels of(TraefikConfig config, DiscoveryRules rules) {
        CopyLabels labels = new CopyLabels(new HashMap<>(), new HashMap<>(), new HashMap<>());
        // A header also counts for the routers of its hosts with its service or its rule, such as the one for plain
        // HTTP.
        Set<String> withHeader = new HashSet<>();
        boolean anySets = config.http().middlewares().values().stream()
                .anyMatch(middleware -> settingOf(middleware).findAny().isPresent());
        RouterChainResolver chains = new RouterChainResolver(config);
        for (Router router : config.http().routers().values()) {
            CopyPolicy labelled = rules.labelled().getOrDefault(router.shortName(), CopyPolicy.UNSAID);
            Set<String> hosts = hosts(router, rules);
            labels.put(hosts, labelled);
            router.rule().stream()
                    .flatMap(rule -> HostPatterns.in(rule).stream())
                    .filter(rules::hasEntry)
                    .forEach(pattern ->
                            labels.put(hosts, rules.labelled().getOrDefault(pattern.text(), CopyPolicy.UNSAID)));
            if (labelled.staysAtHome()) {
                labels.keep(hosts, KEPT_BY_LABEL);
            } else if (anySets && router.enabled() && router.parentRefs().isEmpty()) {
                // If several middlewares set X-Outrider-Copies, the last wins, as with any header. So a router's own
                // middleware overrules that of its entry point.
                chains.chainsOf(router, "")
                        .forEach(chain -> chain.middlewares().stream()
                                .flatMap(CopyLabels::settingOf)
                                .reduce((earlier, later) -> later)
                                .ifPresent(setting -> {
                                    labels.take(router, hosts, setting);
                                    withHeader.add(router.service());
                                    withHeader.add(router.ruleText());
                                }));
            }
        }
        Stream.concat(config.http().routers().values().stream(), config.tcp().routers().values().stream())
                .filter(router -> !(withHeader.contains(router.service()) || withHeader.contains(router.ruleText()))
                        || !labels.policies.keySet().containsAll(hosts(router, rules)))
                .forEach(router -> labels.noteContainer(router, hosts(router, rules), rules.labelled()));
        rules.labelled().forEach((host, labelled) -> {
            labels.put(Set.of(host), labelled);
            // A name is kept by an entry among the rules' names. For a pattern that would keep all names below it too.
            if (labelled.staysAtHome() && new ClaimedHost(host).isPattern()) {
                labels.keep(Set.of(host), KEPT_BY_LABEL);
            }
        });
        return labels;
    }

    /** Returns the setting for all connections to the host, as they are passed through. */
    CopyPolicy ofHost(String host) {
        return of(host, host);
    }

    CopyPolicy ofRouter(Router router, String host) {
        return of(host, CopySettingKeys.ofRouter(router.shortName()));
    }

    private CopyPolicy of(String host, String key) {
        return policies.getOrDefault(host, CopyPolicy.UNSAID)
                .stricter(ofContainers.getOrDefault(key, CopyPolicy.UNSAID));
    }

    /** Traefik may have a router before Docker has told of its container, so the default goes by the provider. */
    private void noteContainer(Router router, Set<String> hosts, Map<String, CopyPolicy> labelled) {
        String key = CopySettingKeys.ofRouter(router.shortName());
        boolean unlabelled = mayLeadToAContainer(router) && hosts.stream().noneMatch(labelled::containsKey);
        CopyPolicy ofService = labelled.getOrDefault(
                CopySettingKeys.ofService(router.service()), unlabelled ? CopyPolicy.ONE_PROJECT : CopyPolicy.UNSAID);
        CopyPolicy setting = labelled.getOrDefault(key, ofService);

        ofContainers.put(key, setting);
        hosts.forEach(host -> ofContainers.merge(host, setting, CopyPolicy::stricter));
    }

    /** Traefik's own services, as behind a redirect, have no data. */
    private static boolean mayLeadToAContainer(Router router) {
        return router.service().endsWith("@" + LabelConfigParser.PROVIDER)
                || (router.provider().equals(LabelConfigParser.PROVIDER)
                        && !router.service().endsWith("@internal"));
    }

    /** Returns why other nodes must not pass the host's requests to this node's containers; empty if they may. */
    Optional<String> whyLocalOnly(String host) {
        return Optional.ofNullable(kept.get(host));
    }

    private void take(Router router, Set<String> hosts, String setting) {
        Optional<CopyPolicy> copies = CopyPolicy.of(setting);
        String label = "the router " + router.shortName() + " sets " + CopyPolicy.HEADER;
        if (copies.isEmpty()) {
            keep(hosts, label + " to an unknown word, expected pool, one-at-a-time, single or this-node-only");
        } else if (copies.get().staysAtHome()) {
            keep(hosts, label + ": " + CopyPolicy.THIS_NODE_ONLY.word());
        } else {

            put(hosts, copies.get());
        }
    }

    private void put(Set<String> hosts, CopyPolicy setting) {
        if (setting != CopyPolicy.UNSAID && !setting.staysAtHome()) {
            hosts.forEach(host -> policies.merge(host, setting, CopyPolicy::stricter));
        }
    }

    private void keep(Set<String> hosts, String why) {
        hosts.forEach(host -> kept.putIfAbsent(host, why));
    }

    private static Set<String> hosts(Router router, DiscoveryRules rules) {
        Set<String> hosts = new HashSet<>();
        router.rule().ifPresent(rule -> {
            List<ClaimedHost> patterns = HostPatterns.in(rule);
            hosts.addAll(rule.hosts());
            patterns.forEach(pattern -> hosts.add(pattern.text()));
            HostPatterns.apexes(rule, patterns.stream().filter(rules::hasEntry).toList())
                    .forEach(hosts::add);
        });
        return hosts;
    }

    private static Stream<String> settingOf(Middleware middleware) {
        return Stream.of(middleware
                        .definition()
                        .at("headers", "customRequestHeaders", CopyPolicy.HEADER)
                        .text())
                .filter(setting -> !setting.isEmpty());
    }
}
