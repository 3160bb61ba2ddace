package org.bolabaden.outrider.importing;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.bolabaden.outrider.docker.Container;
import org.bolabaden.outrider.importing.Finding.LeftOut;
import org.bolabaden.outrider.traefik.TraefikApi;
import org.bolabaden.outrider.traefik.model.KeyTree;

/**
 * What a running Traefik knows and no label says: the names that its {@code defaultRule} gives to containers, and the routers of its
 * files.
 *
 * @param rules of routers, by name with provider
 * @param found what its files lead to
 */
public record RunningRouters(Map<String, String> rules, List<Finding> found) {
    /** Nobody was asked. */
    public static final RunningRouters NONE = new RunningRouters(Map.of(), List.of());

    private static final String PROJECT = "com.docker.compose.project";
    private static final String SERVICE = "com.docker.compose.service";
    private static final int DEEPEST = 5;

    /** Asks its API for lists, all pages. */
    public interface Lists {
        List<JsonNode> list(String path) throws IOException;
    }

    /** Reads them. */
    public static RunningRouters read(Lists api) throws IOException {
        Map<String, JsonNode> services = new HashMap<>();
        api.list("http/services").forEach(one -> services.put(one.path("name").asText(), one));
        Map<String, String> rules = new HashMap<>();
        List<Finding> found = new ArrayList<>();
        for (JsonNode router : api.list("http/routers")) {
            rules.put(router.path("name").asText(), router.path("rule").asText());
            if (router.path("provider").asText().equals("file") && !TraefikApi.isOurs(router)) {
                found.addAll(ofFile(router, services));
            }
        }
        return new RunningRouters(rules, found);
    }

    private static List<Finding> ofFile(JsonNode router, Map<String, JsonNode> services) {
        String from = router.path("name").asText() + " (Traefik)";
        List<String> middlewares = new ArrayList<>();
        router.path("middlewares").forEach(one -> middlewares.add(qualified(one.asText())));
        Set<String> servers = new LinkedHashSet<>();
        collect(qualified(router.path("service").asText()), services, servers, 0);
        try {
            ServiceDraft draft =
                    new ServiceDraft(from, "", RuleHosts.of(router.path("rule").asText()));
            if (middlewares.stream().anyMatch(name -> !name.matches("[A-Za-z0-9._-]+@file"))) {
                return List.of(new LeftOut(
                        from, "it has middlewares that are not of a file", Set.copyOf(draft.reach.hosts())));
            }
            List<Finding> found = new ArrayList<>();
            if (!middlewares.isEmpty()) {
                draft.list("middlewares", middlewares);
            }
            TraefikFiles.https(new KeyTree(router), draft);
            for (String url : servers) {
                if (isReached(url)) {
                    draft.backend(url.replaceFirst("^http://([^/]*:[0-9]+)/*$", "$1"));
                } else {
                    found.add(new LeftOut(from, url + " is a name or address that other nodes do not reach"));
                }
            }
            if (!draft.backends.isEmpty()) {
                found.add(draft);
            }
            return found.isEmpty() ? List.of(new LeftOut(from, "it leads to no server")) : found;
        } catch (IllegalArgumentException other) {
            return List.of(new LeftOut(
                    from,
                    "of its rule: " + other.getMessage(),
                    middlewares.isEmpty()
                            ? Set.of()
                            : RuleHosts.named(router.path("rule").asText())));
        }
    }

    private static String qualified(String name) {
        return name.indexOf('@') >= 0 ? name : name + "@file";
    }

    /** The servers of a service, and of those that it falls back to or shares its requests with. */
    private static void collect(String name, Map<String, JsonNode> services, Set<String> servers, int depth) {
        JsonNode service = services.get(name);
        if (service == null || depth > DEEPEST) {
            return;
        }
        service.path("loadBalancer")
                .path("servers")
                .forEach(one -> servers.add(one.path("url").asText()));
        List<String> parts = new ArrayList<>();
        service.path("weighted")
                .path("services")
                .forEach(one -> parts.add(one.path("name").asText()));
        for (String key : List.of("service", "fallback")) {
            Optional.of(service.path("failover").path(key).asText())
                    .filter(part -> !part.isEmpty())
                    .ifPresent(parts::add);
        }
        parts.forEach(part -> collect(qualified(part), services, servers, depth + 1));
    }

    private static boolean isReached(String url) {
        return url.matches(
                "https?://(?!127\\.|172\\.(1[6-9]|2[0-9]|3[01])\\.)[A-Za-z0-9-]+(\\.[A-Za-z0-9-]+)+(:[0-9]{1,5})?/*");
    }

    /** The container, with the rule that Traefik made for it where its labels have none. */
    public Container named(Container container) {
        boolean written = container.labels().keySet().stream().anyMatch(label -> label.endsWith(".rule"));
        String name = (container.labels().containsKey(SERVICE)
                        ? container.labels().get(SERVICE) + "-"
                                + container.labels().get(PROJECT)
                        : container.place())
                .replaceAll("[^A-Za-z0-9]+", "-");
        String rule = rules.get(name + "@docker");
        if (written || rule == null) {
            return container;
        }
        Map<String, String> labels = new LinkedHashMap<>(container.labels());
        labels.put("traefik.http.routers." + name + ".rule", rule);
        return new Container(
                container.name(),
                container.place(),
                container.image(),
                labels,
                container.ports(),
                container.onHost(),
                container.unclear());
    }
}
