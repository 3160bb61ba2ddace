package org.bolabaden.outrider.oracle;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.endtoend.rig.BareProtocols;
import org.bolabaden.outrider.endtoend.rig.Container;
import org.bolabaden.outrider.endtoend.rig.FleetNode;
import org.bolabaden.outrider.endtoend.rig.PassthroughSites;

/**
 * The containers of one host in the two forms that Traefik reads: a file, and Docker's labels. A server is written
 * {@code container://NAME} for HTTP, and else {@code tcp://NAME}, {@code tls://NAME}, {@code greeting://NAME} or
 * {@code udp://NAME}. Outrider's own labels stand under {@code outrider}, and only Docker has them. All containers say that they are pools, because one Traefik would share their clients.
 */
public final class Labels {
    private static final List<String> PROTOCOLS = List.of("http", "tcp", "udp");
    private static final List<String> SECTIONS = List.of("routers", "middlewares", "services");
    private static final Pattern SERVER = Pattern.compile("(container|tcp|tls|greeting|udp)://([\\w-]+)");

    /** Traefik has no labels for these keys. */
    private static final List<String> ONLY_IN_FILES = List.of("weighted", "mirroring", "parentRefs");

    private final FleetNode host;
    private final ObjectNode file = Yaml.object();
    private final List<Container> containers = new ArrayList<>();

    /** On an installer's node the file gets only what labels cannot say. Any other host has no Docker. */
    public Labels(Stream<JsonNode> all, FleetNode host) {
        this.host = host;
        all.map(container -> withAddresses(container, host)).forEach(container -> {
            boolean labelled = host.isInstalled() && container.findValue("routers") != null && !needsAFile(container);
            for (String protocol : PROTOCOLS) {
                JsonNode sections = protocol.equals("http") ? container : container.path(protocol);
                if (labelled) {
                    addContainers(protocol, sections);
                } else {
                    addToFile(protocol, sections);
                }
            }
        });
    }

    /** Puts these containers in the place of all that the host has. */
    public void deploy() {
        host.label("labels", Yaml.write(file));
        if (host.isInstalled()) {
            host.docker().replaceAll(containers);
        }
    }

    private static boolean needsAFile(JsonNode container) {
        return ONLY_IN_FILES.stream().anyMatch(key -> container.findValue(key) != null);
    }

    private static JsonNode withAddresses(JsonNode container, FleetNode host) {
        return Yaml.read(
                "%s",
                SERVER.matcher(container.toString())
                        .replaceAll(server -> address(host, server.group(1), server.group(2))));
    }

    private static String address(FleetNode host, String kind, String name) {
        return switch (kind) {
            case "container" -> host.container(name);
            case "greeting" -> URI.create(host.container(name)).getHost() + ":" + BareProtocols.GREETING_PORT;
            case "udp" -> URI.create(host.container(name)).getHost() + ":" + BareProtocols.UDP_PORT;
            default -> PassthroughSites.address(host, name, kind.equals("tls"));
        };
    }

    private void addToFile(String protocol, JsonNode sections) {
        SECTIONS.stream()
                .filter(sections::has)
                .forEach(section ->
                        file.withObject("/" + protocol + "/" + section).setAll((ObjectNode) sections.get(section)));
    }

    /**
     * Docker gives a container one address, so each service becomes a container, with its routers and with all
     * middlewares. Copies are a pool unless the set-up says otherwise, as they are behind one Traefik.
     */
    private void addContainers(String protocol, JsonNode sections) {
        Map<String, ObjectNode> byService = new TreeMap<>();
        sections.path("routers")
                .forEachEntry((name, router) -> byService
                        .computeIfAbsent(router.path("service").asText(), _ -> Yaml.object())
                        .set(name, router));
        byService.forEach((service, routers) -> {
            String name = routers.fieldNames().next();
            Map<String, String> labels = new TreeMap<>(Map.of("traefik.enable", "true", "outrider.copies", "pool"));
            flatten("outrider", sections.path("outrider"), labels);
            flatten("traefik." + protocol + ".routers", routers, labels);
            flatten("traefik." + protocol + ".middlewares", sections.path("middlewares"), labels);
            // Traefik ignores a container that has no port, even if its routers lead elsewhere.
            boolean defined = sections.path("services").has(service);
            JsonNode definition = defined
                    ? sections.path("services").path(service).deepCopy()
                    : Yaml.read("loadBalancer: {servers: [{address: '172.18.255.254:9'}]}");
            URI server = replaceServersByPort((ObjectNode) definition.path("loadBalancer"));
            flatten("traefik.%s.services.%s".formatted(protocol, defined ? service : name), definition, labels);
            containers.add(new Container(name, server.getHost(), labels));
        });
    }

    private static URI replaceServersByPort(ObjectNode loadBalancer) {
        JsonNode first = loadBalancer.remove("servers").get(0);
        URI server =
                URI.create(first.path("url").asText("//" + first.path("address").asText()));
        loadBalancer.putObject("server").put("port", server.getPort());
        return server;
    }

    private static void flatten(String key, JsonNode tree, Map<String, String> labels) {
        if (tree.isArray()) {
            labels.put(key, tree.valueStream().map(JsonNode::asText).collect(Collectors.joining(",")));
        } else if (tree.isValueNode()) {
            labels.put(key, tree.asText());
        } else if (tree.isObject() && tree.isEmpty()) {
            labels.put(key, "true");
        }
        tree.forEachEntry((name, below) -> flatten(key + "." + name, below, labels));
    }
}
