package org.bolabaden.outrider.features.fleet.ownership;

import java.time.Instant;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.BalanceAlgorithm;
import org.bolabaden.outrider.core.config.DiscoveredHostnameSettings;
import org.bolabaden.outrider.core.config.DiscoveryRules;
import org.bolabaden.outrider.core.config.Node;
import org.bolabaden.outrider.core.config.Registry;
import org.bolabaden.outrider.core.config.routes.AuthMiddlewarePresence;
import org.bolabaden.outrider.core.config.routes.CopyPolicy;
import org.bolabaden.outrider.core.config.routes.EntryPointScheme;
import org.bolabaden.outrider.core.config.routes.HopConfig;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.support.names.ClaimedHost;

/** Builds a claim with good defaults: an open container for all of shop.example.org, by Traefik's labels. */
public final class Claims {
    public static final String SHOP = "shop.example.org";
    public static final NodeName ALDER = new NodeName("alder");
    public static final NodeName BIRCH = new NodeName("birch");
    public static final NodeName CEDAR = new NodeName("cedar");

    private final NodeName node;
    private final String application;
    private final int minute;
    private String host = SHOP;
    private String path = "";
    private final Map<EntryPointScheme, Integer> priorities = new EnumMap<>(Map.of(EntryPointScheme.HTTPS, 30));
    private RouteClaim.AccessControl access = RouteClaim.AccessControl.NONE;
    private CopyPolicy copyPolicy = CopyPolicy.UNSAID;
    private Optional<Instant> gone = Optional.empty();

    private Claims(NodeName node, String application, int minute) {
        this.node = node;
        this.application = application;
        this.minute = minute;
    }

    /** That node has had the application since that minute. */
    static Claims of(NodeName node, String application, int minute) {
        return new Claims(node, application, minute);
    }

    static RouteClaim published(NodeName node, int minute) {
        return RouteClaim.published(SHOP, node, at(minute), Optional.empty());
    }

    static Instant at(int minute) {
        return Instant.parse("2026-01-01T00:00:00Z").plusSeconds(60L * minute);
    }

    /** A fleet of alder, birch and cedar, in which services.yaml gives shop.example.org to those nodes. */
    public static Registry registry(NodeName... listed) {
        Map<NodeName, Node> nodes = new LinkedHashMap<>();
        Stream.of(ALDER, BIRCH, CEDAR).forEach(node -> nodes.put(node, new Node(node, Optional.empty(), List.of())));
        DiscoveredHostnameSettings shop = new DiscoveredHostnameSettings(
                BalanceAlgorithm.ROUNDROBIN, Optional.empty(), List.of(), List.of(listed));
        DiscoveryRules rules =
                new DiscoveryRules(List.of(), List.of(), DiscoveryRules.ALL.schedule(), Map.of(SHOP, shop));
        return new Registry("1", nodes, Map.of(), false, rules, HopConfig.NONE);
    }

    Claims host(String other) {
        host = other;
        return this;
    }

    Claims path(String prefix) {
        path = prefix;
        priorities.replaceAll((_, priority) -> priority + prefix.length());
        return this;
    }

    Claims priority(int other) {
        priorities.put(EntryPointScheme.HTTPS, other);
        return this;
    }

    /** The node has a router for plain HTTP under the same rule too. */
    Claims plain(int priority) {
        priorities.put(EntryPointScheme.HTTP, priority);
        return this;
    }

    Claims withoutHttps() {
        priorities.remove(EntryPointScheme.HTTPS);
        return this;
    }

    Claims accessControl(RouteClaim.AccessControl other) {
        access = other;
        return this;
    }

    Claims login() {
        return accessControl(new RouteClaim.AccessControl(List.of(), AuthMiddlewarePresence.LOGIN, false));
    }

    Claims copies(CopyPolicy other) {
        copyPolicy = other;
        return this;
    }

    Claims gone(int when) {
        gone = Optional.of(at(when));
        return this;
    }

    RouteClaim build() {
        return new RouteClaim(
                new ClaimedHost(host),
                0,
                node,
                host + " " + application,
                RouteClaim.Requester.router(RouteClaim.Source.TRAEFIK, application, application),
                new RouteClaim.Requests(host + path, path.isEmpty(), path.isEmpty(), Map.copyOf(priorities)),
                access,
                copyPolicy,
                RouteClaim.Sharing.SHARED,
                at(minute),
                gone);
    }
}
