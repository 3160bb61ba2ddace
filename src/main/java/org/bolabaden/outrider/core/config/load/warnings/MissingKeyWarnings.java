package org.bolabaden.outrider.core.config.load.warnings;

import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.Backend;
import org.bolabaden.outrider.core.config.NodeLookup;
import org.bolabaden.outrider.core.config.PeerList;
import org.bolabaden.outrider.core.config.Registry;
import org.bolabaden.outrider.core.config.RegistrySection;
import org.bolabaden.outrider.core.config.settings.NodeSettings;
import org.bolabaden.outrider.core.config.settings.ProxyKind;
import org.bolabaden.outrider.core.config.values.LoopbackHostMatcher;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.support.names.HostName;

/** Names the keys that hand-written files lack for shared drains and request rates, each with the line to add. Pure. */
public final class MissingKeyWarnings {
    private static final int MAX_NODES = 9;
    private static final int TRAEFIK_API_PORT = 8080;
    private static final int OTHER_API_PORT = 8082;
    private static final String ADDRESS = "PRIVATE_ADDRESS";

    private final NodeSettings settings;
    private final Registry registry;
    private final NodeName self;

    public MissingKeyWarnings(NodeSettings settings, Registry registry) {
        this.settings = settings;
        this.registry = registry;
        this.self = registry.nameOf(settings.node());
    }

    /** Returns one line for each warning. Each line begins with its key. */
    public List<String> lines() {
        return Stream.of(nodes(), metrics()).flatMap(Optional::stream).toList();
    }

    /** Returns why a drain that is made here reaches no other node, if the files show that. */
    public Optional<String> ofDrain() {
        return nodes().or(this::unheard).map(why -> "The drain holds only on this node. " + why);
    }

    /** Like {@link #ofDrain}, but empty if {@code nodes:} says that this node is the only one. */
    public Optional<String> refusalOfDrain() {
        return nodes().filter(_ -> !registry.nodes().containsKey(self))
                .map(why -> why + ". If this is the only node, write 'nodes: {" + self + ": {}}'")
                .or(this::unheard)
                .map(why -> "the other nodes would go on sending clients. " + why);
    }

    private Optional<String> unheard() {
        return ApiListenAddressWarning.of(settings, registry)
                .or(() -> MissingTokenRules.ofPeers(settings, registry)
                        .map(closed -> MissingTokenRules.PEERS + ": " + closed.title() + " without it. "
                                + closed.fix().replaceFirst("\\.$", "")));
    }

    private Optional<String> nodes() {
        if (settings.templates().isEmpty()
                || settings.peers().store().isPresent()
                || !PeerList.of(settings, registry).isEmpty()) {
            return Optional.empty();
        }
        List<String> others = likelyNodes();
        if (others.isEmpty()) {
            return Optional.empty();
        }
        String entries = Stream.concat(Stream.of(self.value()), others.stream().limit(MAX_NODES - 1L))
                .sorted()
                .map(node -> node + ": {address: " + ADDRESS + "}")
                .collect(Collectors.joining(", "));
        boolean unreachable = LoopbackHostMatcher.has(settings.api().listen().host());
        return Optional.of("nodes: lists no other node, so drains are not shared, and several nodes send the same"
                + " alert. If Outrider runs on the other hosts too, write 'nodes: {" + entries + "}' in services.yaml"
                + (unreachable
                        ? ", and 'api: {listen: \"" + ADDRESS + ":" + PeerList.PORT
                                + "\"}' and 'peers: {token_file: FILE}' in each watcher.yaml, with the same token in each file"
                        : ""));
    }

    /**
     * The servers behind a lone load balancer are no nodes. Hosts may be if this node is one of them, or is named like
     * them.
     */
    private List<String> likelyNodes() {
        List<Backend> listed = registry.services().values().stream()
                .filter(service -> service.route().isEmpty() && !service.isFollowed())
                .flatMap(service -> service.backends().stream())
                .filter(backend -> backend.url().isEmpty())
                .toList();
        String own = stem(self.value());
        boolean amongThem = listed.stream()
                .anyMatch(backend -> backend.local()
                        && !LoopbackHostMatcher.has(backend.address().host()));
        return listed.stream()
                .filter(backend -> !backend.local())
                .map(backend -> backend.node().value())
                .filter(host -> amongThem
                        || (host.regionMatches(true, 0, own, 0, own.length())
                                && !HostName.isAddress(host)
                                && stem(host).equals(own)))
                .filter(host -> !LoopbackHostMatcher.has(host))
                .distinct()
                .toList();
    }

    private static String stem(String host) {
        return NodeLookup.lower(host).replaceFirst("[0-9]*(\\..*)?$", "");
    }

    private Optional<String> metrics() {
        boolean byTraefik = settings.templates().stream().anyMatch(one -> ProxyKind.of(one) == ProxyKind.TRAEFIK)
                && settings.templates().stream().noneMatch(one -> one.kind().equals("builtin:haproxy-http"));
        boolean sites =
                registry.services().values().stream().anyMatch(service -> service.section() == RegistrySection.HTTP);
        if (!byTraefik || !sites || settings.traefik().metrics().isPresent()) {
            return Optional.empty();
        }
        String origin = settings.traefik()
                .api()
                .map(api -> "http://" + api.getRawAuthority())
                .orElse("http://127.0.0.1:" + (hasBackendAt(TRAEFIK_API_PORT) ? OTHER_API_PORT : TRAEFIK_API_PORT));
        return Optional.of("traefik.metrics: is not set, so the sites have no request rates, response times or outlier"
                + " detection. Write 'traefik: {metrics: \"" + origin + "/metrics\"}' in watcher.yaml, with the address"
                + " of Traefik's entry point 'traefik', and 'metrics: {prometheus: {addRoutersLabels: true}}' in"
                + " Traefik's static configuration");
    }

    private boolean hasBackendAt(int port) {
        return registry.services().values().stream()
                .flatMap(service -> service.backends().stream())
                .anyMatch(backend -> backend.address().port() == port);
    }
}
