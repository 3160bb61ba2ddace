package org.bolabaden.outrider.features.fleet.routing.services;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.bolabaden.outrider.features.fleet.docker.Container;
import org.bolabaden.outrider.features.fleet.docker.ListedContainer;
import org.bolabaden.outrider.features.fleet.docker.OutriderLabels;
import org.bolabaden.outrider.features.fleet.holders.HolderAdmission;
import org.bolabaden.outrider.features.fleet.traefik.model.HostPatterns;
import org.bolabaden.outrider.features.fleet.traefik.model.LabelConfigParser;
import org.bolabaden.outrider.features.fleet.traefik.model.Protocol;
import org.bolabaden.outrider.features.fleet.traefik.model.Router;
import org.bolabaden.outrider.features.fleet.traefik.model.Rule;
import org.bolabaden.outrider.features.fleet.traefik.model.TraefikConfig;
import org.bolabaden.outrider.features.fleet.traefik.model.WithheldRule;
import org.bolabaden.outrider.support.names.ClaimedHost;

/**
 * A router that a container's labels ask Traefik for. Pure.
 *
 * @param name with its provider
 * @param rule as it is written; empty if Traefik's default rule applies
 * @param byHost the rule as the claim to each of its hosts has it
 */
record RequestedRouter(Protocol protocol, String name, String rule, Map<ClaimedHost, String> byHost) {

    static List<RequestedRouter> of(Container container) {
        TraefikConfig labelled = LabelConfigParser.read(container.labels());
        List<RequestedRouter> all = Stream.of(labelled.http(), labelled.tcp())
                .flatMap(routing -> routing.routers().values().stream())
                .map(RequestedRouter::of)
                .toList();
        return all.isEmpty()
                ? List.of(new RequestedRouter(Protocol.HTTP, OutriderLabels.defaultRouter(container), "", Map.of()))
                : all;
    }

    static RequestedRouter of(Router router) {
        Rule rule = router.rule().orElseGet(() -> Rule.readOrGuess(router.ruleText()));
        Stream<ClaimedHost> named = rule.hosts().stream().map(ClaimedHost::new);
        Map<ClaimedHost, String> byHost = new TreeMap<>();
        if (router.protocol() == Protocol.TCP) {
            named.forEach(host -> byHost.put(host, ""));
        } else {
            List<ClaimedHost> patterns = HostPatterns.in(rule);
            Stream.of(
                            named,
                            patterns.stream(),
                            HostPatterns.apexes(rule, patterns).map(ClaimedHost::new))
                    .flatMap(hosts -> hosts)
                    .forEach(host -> HostPatterns.restricted(rule, host)
                            .ifPresent(restricted -> byHost.put(host, restricted.text())));
        }
        return new RequestedRouter(router.protocol(), router.shortName(), router.ruleText(), byHost);
    }

    /** Returns the text by which Traefik merges the routers of several containers. */
    String key() {
        return key(protocol, name);
    }

    static String key(Protocol protocol, String name) {
        return protocol.key() + " " + name.toLowerCase(Locale.ROOT);
    }

    Stream<HolderAdmission.Request> requestsOf(ListedContainer listed) {
        return byHost.entrySet().stream()
                .map(host -> new HolderAdmission.Request(
                        host.getKey(),
                        name,
                        host.getValue(),
                        listed.requester().project(),
                        listed.requester().copyPolicy()));
    }

    /** Returns the labels by which this router of the container takes no request for those hosts. */
    Map<String, String> labelsWithout(List<ClaimedHost> refused, Container container) {
        List<ClaimedHost> kept =
                byHost.keySet().stream().filter(host -> !refused.contains(host)).toList();
        Map<String, String> labels = new TreeMap<>();
        labels.put(spelt("rule", container), WithheldRule.of(protocol, name, rule, kept));
        // Traefik's default is the length of the rule.
        Optional<String> priority = container.label(label("priority")).filter(value -> !value.equals("0"));
        labels.put(spelt("priority", container), priority.orElse(String.valueOf(Rule.length(rule))));
        if (kept.isEmpty() && container.label(label("tls.certresolver")).isPresent()) {
            labels.put(spelt("tls.certresolver", container), "");
        }
        return labels;
    }

    private String label(String key) {
        return "traefik." + protocol.key() + ".routers." + name.replaceFirst("@[^@]*$", "") + "." + key;
    }

    /** A label replaces another only in the same spelling. */
    private String spelt(String key, Container container) {
        return container.labels().keySet().stream()
                .filter(label(key)::equalsIgnoreCase)
                .findFirst()
                .orElse(label(key));
    }
}
