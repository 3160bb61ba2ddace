package org.bolabaden.outrider.endtoend.rig;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.bolabaden.outrider.blackbox.Pki;

/**
 * All that the fixture itself changes in the installer's files. Any other change is an owner's edit, and stands in its
 * test.
 */
final class Departures {
    /**
     * Keys of an entry point's {@code http}, with the first Traefik that knows each. An older Traefik would not start.
     */
    private static final Map<String, String> NEWER_KEYS = Map.of("aliasHeadersStrategy", "3.7.12");

    private static final Map<Path, Runtime.Version> VERSIONS = new ConcurrentHashMap<>();

    private Departures() {}

    /** A fleet without a CA orders nothing. Its owner has put a certificate into Traefik's directory. */
    static void orderNothing(YamlFile watcher) {
        watcher.edit(text -> text.replaceFirst("(?m)^certificates:.*\n", ""));
    }

    /** Traefik's static configuration without the keys that this program does not know. Empty if it knows all. */
    static Optional<String> forOlderTraefik(String text, Path program) {
        ObjectNode tree = YamlFile.parse(text);
        NEWER_KEYS.forEach((key, since) -> {
            if (version(program).compareTo(Runtime.Version.parse(since)) < 0) {
                tree.path("entryPoints").forEach(entryPoint -> remove(entryPoint, key));
            }
        });
        return tree.equals(YamlFile.parse(text)) ? Optional.empty() : Optional.of(YamlFile.dump(tree));
    }

    private static void remove(JsonNode entryPoint, String key) {
        if (entryPoint.get("http") instanceof ObjectNode http && http.remove(key) != null && http.isEmpty()) {
            ((ObjectNode) entryPoint).remove("http");
        }
    }

    private static Runtime.Version version(Path program) {
        return VERSIONS.computeIfAbsent(program, _ -> {
            String said = Pki.Programs.run(program.getParent(), program.toString(), "version")
                    .text();
            Matcher version =
                    Pattern.compile("Version: +v?(\\d+\\.\\d+\\.\\d+)").matcher(said);
            if (!version.find()) {
                throw new AssertionError(program + " names no release; build it with its version set: " + said);
            }
            // Java's versions must not end with a zero.
            return Runtime.Version.parse(version.group(1) + ".1");
        });
    }
}
