package org.bolabaden.outrider.fleet.traefik;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.bolabaden.outrider.config.registry.TraefikVersion;
import org.bolabaden.outrider.support.files.AtomicFile;
import org.bolabaden.outrider.support.files.JsonFile;

/**
 * The facts about Traefik that are kept on disk for the times when it does not answer.
 *
 * @param version the release that it last reported
 * @param oldRules true if it last read rules in the syntax of Traefik 2
 * @param guards the user's routers that guarded a service when they were last seen
 * @param tlsOptions the TLS options that the HTTPS entry point last had
 */
record TraefikMemory(
        Optional<TraefikVersion> version,
        Optional<Boolean> oldRules,
        List<ForeignRouter> guards,
        Optional<String> tlsOptions) {
    static final TraefikMemory NOTHING =
            new TraefikMemory(Optional.empty(), Optional.empty(), List.of(), Optional.empty());

    private static final String NAME = "traefik.json";
    private static final ObjectMapper JSON = new ObjectMapper();

    TraefikMemory {
        guards = List.copyOf(guards);
    }

    /**
     * Reads the saved facts about Traefik from traefik.json in the state directory; {@link #NOTHING} if it cannot be
     * read.
     */
    static TraefikMemory read(Path stateDirectory) {
        try {
            JsonNode kept = JsonFile.read(stateDirectory.resolve(NAME));
            List<ForeignRouter> guards = new ArrayList<>();
            for (JsonNode router : kept.path("guards")) {
                List<String> middlewares = new ArrayList<>();
                router.path("middlewares").forEach(name -> middlewares.add(name.asText()));
                guards.add(ForeignRouter.of(
                                router.path("name").asText(),
                                router.path("rule").asText(),
                                middlewares,
                                router.path("own_tls").asBoolean(),
                                router.path("priority").asInt())
                        .away());
            }
            return new TraefikMemory(
                    TraefikVersion.parse(kept.path("version").asText()),
                    Optional.of(kept.path("old_rules"))
                            .filter(JsonNode::isBoolean)
                            .map(JsonNode::asBoolean),
                    guards,
                    Optional.ofNullable(kept.path("tls_options").textValue()));
        } catch (IOException none) {
            return NOTHING;
        }
    }

    void write(Path stateDirectory) throws IOException {
        ObjectNode kept = JSON.createObjectNode();
        version.ifPresent(release -> kept.put("version", release.toString()));
        oldRules.ifPresent(old -> kept.put("old_rules", old));
        tlsOptions.ifPresent(name -> kept.put("tls_options", name));
        ArrayNode list = kept.putArray("guards");
        guards.forEach(router -> {
            ObjectNode node = list.addObject()
                    .put("name", router.name())
                    .put("rule", router.text())
                    .put("own_tls", router.ownTls())
                    .put("priority", router.priority());
            router.middlewares().forEach(node.putArray("middlewares")::add);
        });
        AtomicFile.replace(stateDirectory.resolve(NAME), JSON.writeValueAsBytes(kept));
    }
}
