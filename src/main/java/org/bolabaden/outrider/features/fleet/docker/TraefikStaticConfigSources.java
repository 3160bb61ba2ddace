package org.bolabaden.outrider.features.fleet.docker;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.File;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The sources of a Traefik container's static configuration. Traefik takes a file if it finds one, else its flags, else
 * its environment, and never mixes them.
 *
 * @param flags by name in lower case, such as {@code entrypoints.web.address}; or its environment variables in the same
 *     form
 * @param mounts the paths of the host by those in the container
 */
public record TraefikStaticConfigSources(Map<String, String> flags, Map<String, String> mounts) {
    private static final Pattern BLANKS = Pattern.compile("\\s+");
    private static final String VARIABLE = "TRAEFIK_";
    private static final List<String> FILES = List.of("traefik.yml", "traefik.yaml", "traefik.toml");

    /** Reads the launch from an entry of Docker's list of containers, which does not show the environment. */
    static Optional<TraefikStaticConfigSources> ofRunning(JsonNode container) {
        Map<String, String> mounts = new TreeMap<>();
        container
                .path("Mounts")
                .forEach(mount -> mounts.put(
                        mount.path("Destination").asText(), mount.path("Source").asText()));
        return of(
                container.path("Image").asText(),
                words(container.path("Command").asText()),
                Map.of(),
                mounts);
    }

    /**
     * Reads a container's flags; empty if it is no Traefik. An image of the user's own counts as Traefik if it is given
     * entry points.
     */
    public static Optional<TraefikStaticConfigSources> of(
            String image, List<String> words, Map<String, String> environment, Map<String, String> mounts) {
        Map<String, String> flags = flags(words);
        if (flags.isEmpty()) {
            environment.forEach((name, value) -> {
                if (name.startsWith(VARIABLE)) {
                    flags.put(lower(name.substring(VARIABLE.length())).replace('_', '.'), value);
                }
            });
        }
        boolean traefik = Container.program(image).equals("traefik")
                || flags.keySet().stream().anyMatch(flag -> flag.matches("entrypoints\\.[^.]+\\.address"));
        return traefik ? Optional.of(new TraefikStaticConfigSources(flags, mounts)) : Optional.empty();
    }

    /** Splits a command that is written as one text. */
    public static List<String> words(String command) {
        return Stream.of(BLANKS.split(command.replace("\"", "").replace("'", "").strip()))
                .toList();
    }

    /**
     * Reads {@code --name=value}, {@code --name value} and {@code --name}. A list may be given by repeating its flag.
     */
    private static Map<String, String> flags(List<String> words) {
        List<String> joined = new ArrayList<>();
        for (String word : words) {
            if (word.startsWith("-")) {
                joined.add(word.replaceFirst("^-+", ""));
            } else if (!joined.isEmpty()) {
                String last = joined.removeLast();
                joined.add(last + (last.contains("=") ? " " : "=") + word);
            }
        }
        Map<String, String> flags = new TreeMap<>();
        for (String flag : joined) {
            String[] parts = flag.split("=", 2);
            String name = lower(parts[0]);
            flags.merge(
                    name,
                    parts.length == 1 ? "true" : parts[1],
                    (first, next) -> name.matches(".*\\.(middlewares|trustedips)") ? first + "," + next : next);
        }
        return flags;
    }

    /**
     * Returns true if the flags are Traefik's whole static configuration. Looks into a directory that is mounted for
     * it.
     */
    public boolean isWhole() {
        return !flags.isEmpty()
                && !flags.containsKey("configfile")
                && mounts.entrySet().stream().noneMatch(mount -> hasStaticFile(mount.getKey(), mount.getValue()));
    }

    private static boolean hasStaticFile(String inside, String outside) {
        return FILES.stream()
                .anyMatch(name -> inside.equals("/" + name)
                        || inside.equals("/etc/traefik/" + name)
                        || (inside.matches("/etc/traefik/?") && new File(outside, name).exists()));
    }

    private static String lower(String text) {
        return text.toLowerCase(Locale.ROOT);
    }

    /** Lists only the flags' names, because a value may hold a token. */
    @Override
    public String toString() {
        return flags.keySet().toString();
    }
}
