package org.bolabaden.outrider.cli.importing.traefik;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.bolabaden.outrider.cli.importing.draft.ImportResult;
import org.bolabaden.outrider.cli.importing.draft.ImportResult.LeftOut;
import org.bolabaden.outrider.features.fleet.docker.Container;
import org.bolabaden.outrider.features.fleet.traefik.model.FileConfigParser;
import org.bolabaden.outrider.features.fleet.traefik.model.LabelConfigParser;
import org.bolabaden.outrider.features.fleet.traefik.model.Protocol;
import org.bolabaden.outrider.features.fleet.traefik.model.TraefikConfig;
import org.bolabaden.outrider.features.fleet.traefik.model.TraefikConfigTree;

/**
 * Completes a container's labels as Traefik's Docker provider does, so that they read like a dynamic file: each router
 * gets its service, and each service its server, at the port that the node publishes. Pure.
 */
final class ContainerLabelConverter {
    static final String DISCOVERY =
            "; with 'discovery: {}' in watcher.yaml, all nodes serve it from its labels without an import";

    private static final String OF_PROVIDER =
            "enable docker.network docker.lbswarm docker.allownonrunning swarm.network swarm.lbswarm";

    private final Container container;
    private final ContainerPortResolver ports;
    private final RunningTraefikConfig running;
    private final ObjectNode root;
    private final Map<String, String> unreachable = new HashMap<>();
    /** The container's ports that a router leads to. They get no tcp service, which would bypass the router. */
    private final Set<Integer> routed = new TreeSet<>();

    private ContainerLabelConverter(Container container, String node, RunningTraefikConfig running) {
        this.container = container;
        this.ports = new ContainerPortResolver(container, node);
        this.running = running;
        this.root = LabelConfigParser.tree(container.labels()).node() instanceof ObjectNode labels
                ? withLists(labels)
                : JsonNodeFactory.instance.objectNode();
    }

    /** Returns the routers, services and middlewares that the container gives to a Traefik with these settings. */
    static TraefikConfigSource read(
            Container container, String node, ImportedTraefikStaticConfig settings, RunningTraefikConfig running) {
        return new ContainerLabelConverter(container, node, running).source(settings);
    }

    private TraefikConfigSource source(ImportedTraefikStaticConfig settings) {
        Optional<String> enable = container.label("traefik.enable");
        boolean enabled = enable.map(ImportedTraefikStaticConfig::isTrue).orElse(settings.exposesByDefault());
        boolean labelled = root.has("http") || root.has("tcp");
        if (enabled) {
            addDefaultRouter();
            List.of(Protocol.values()).forEach(this::complete);
        }
        TraefikConfigTree tree = enabled ? new TraefikConfigTree(root) : TraefikConfigTree.MISSING;
        TraefikConfig config = FileConfigParser.of(tree, LabelConfigParser.PROVIDER);
        UnconvertedKeyTracker keys = new UnconvertedKeyTracker(tree);
        keys.harmless(OF_PROVIDER);
        List<ImportResult> others = new ArrayList<>();
        keys.dropped("udp tls.stores")
                .forEach(section -> others.add(new LeftOut(
                        ports.from(),
                        "services.yaml has no equivalent, so keep the container's Traefik labels for " + section)));
        List<String> closedBy = new ArrayList<>();
        TraefikConfigSource.unknownKeys(keys, config)
                .forEach(key ->
                        closedBy.add("the unknown Traefik label '" + key + "' on the container " + container.name()));
        boolean routers =
                !config.http().routers().isEmpty() || !config.tcp().routers().isEmpty();
        if (container.unclear().isEmpty()) {
            others.addAll(ports.services(routed, closedBy));
        }
        if (!enabled && labelled) {
            others.add(new LeftOut(ports.from(), "Traefik does not read its labels without traefik.enable=true"));
        } else if (!routers && (others.isEmpty() || !closedBy.isEmpty())) {
            others.add(new LeftOut(ports.from(), withoutRouter(enabled && enable.isPresent(), closedBy)));
        }
        settings.constraints().ifPresent(closedBy::add);
        return new TraefikConfigSource(
                router -> ports.from(), config, tree, closedBy, unreachable, container.unclear(), others);
    }

    private String withoutRouter(boolean enabled, List<String> unknown) {
        if (!unknown.isEmpty()) {
            return "it has no router, and Outrider cannot import " + String.join(", ", unknown);
        }
        return container.unclear().orElse(enabled ? RouterReader.NO_RULE : "it publishes no port and has no host name");
    }

    /**
     * Adds the default router that Traefik creates for a container whose labels define none, if Traefik's API has told
     * its rule. No other source has that rule.
     */
    private void addDefaultRouter() {
        String name = RunningTraefikConfig.defaultName(container);
        if (new TraefikConfigTree(root).at("http", "routers").keys().isEmpty()
                && running.rule(name).isPresent()) {
            child(child(child(root, "http"), "routers"), name);
        }
    }

    private void complete(Protocol protocol) {
        TraefikConfigTree section = new TraefikConfigTree(root).at(protocol.key());
        if (section.at("routers").keys().isEmpty()
                && section.at("services").keys().isEmpty()) {
            return;
        }
        ObjectNode services = child(child(root, protocol.key()), "services");
        if (services.isEmpty()) {
            child(services, defaultService());
        }
        services.forEachEntry((name, service) -> {
            if (service instanceof ObjectNode keys) {
                addServer(protocol, name, child(keys, "loadBalancer"));
            }
        });
        section.at("routers").node().forEachEntry((name, router) -> {
            if (router instanceof ObjectNode keys) {
                if (!new TraefikConfigTree(keys).at("service").exists() && services.size() == 1) {
                    keys.put("service", services.fieldNames().next());
                }
                if (!new TraefikConfigTree(keys).at("rule").exists() && protocol == Protocol.HTTP) {
                    running.rule(name).ifPresent(rule -> keys.put("rule", rule));
                }
            }
        });
    }

    /**
     * Returns the name of the container's default service, which running copies share. A container from a Compose
     * file gets a hash, so that containers of the same name in two projects stay apart.
     */
    private String defaultService() {
        return container.place().matches("[\\w.-]+")
                ? RunningTraefikConfig.defaultName(container)
                : container.name() + "." + Integer.toHexString(container.hashCode());
    }

    /**
     * Turns the label {@code server} into the {@code servers} of a file. Its other keys stay, so that the import can
     * name them.
     */
    private void addServer(Protocol protocol, String service, ObjectNode balancer) {
        ObjectNode server = remove(balancer, "server") instanceof ObjectNode keys ? keys : balancer.objectNode();
        String scheme = protocol == Protocol.HTTP ? remove(server, "scheme").asText("http") + "://" : "";
        String port = remove(server, "port").asText("");
        if (balancer.has("servers")) {
            // "servers" is not a valid Traefik label. Rename it, so that the import reports it as an unknown key
            // instead of overwriting it below.
            balancer.set("servers[]", balancer.remove("servers"));
        }
        balancer.putArray("servers").add(server);
        if (new TraefikConfigTree(server).at("url").exists()) {
            return;
        }
        try {
            int inside = ports.inside(port);
            routed.add(inside);
            server.put(protocol == Protocol.HTTP ? "url" : "address", scheme + ports.reached(inside));
        } catch (ContainerPortResolver.UnreachableException reason) {
            unreachable.put(
                    service + "@" + LabelConfigParser.PROVIDER,
                    reason.getMessage() + (protocol == Protocol.HTTP ? DISCOVERY : ""));
        }
    }

    private static JsonNode remove(ObjectNode parent, String key) {
        return new TraefikConfigTree(parent)
                .keys().stream()
                        .filter(key::equalsIgnoreCase)
                        .findFirst()
                        .map(parent::remove)
                        .orElse(parent.missingNode());
    }

    private static ObjectNode child(ObjectNode parent, String key) {
        return new TraefikConfigTree(parent).at(key).node() instanceof ObjectNode known ? known : parent.putObject(key);
    }

    /** Turns keys such as {@code domains[0]} into lists. */
    static ObjectNode withLists(ObjectNode mapping) {
        ObjectNode turned = mapping.objectNode();
        mapping.forEachEntry((key, value) -> {
            JsonNode below = value instanceof ObjectNode more ? withLists(more) : value;
            String list = key.replaceFirst("\\[[0-9]+]$", "");
            if (list.equals(key) || mapping.has(list)) {
                turned.set(key, below);
            } else {
                turned.withArrayProperty(list).add(below);
            }
        });
        return turned;
    }
}
