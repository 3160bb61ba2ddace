package org.bolabaden.outrider.features.fleet.traefik;

import com.fasterxml.jackson.core.JsonProcessingException;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.features.fleet.traefik.model.FileConfigParser;
import org.bolabaden.outrider.features.fleet.traefik.model.InvalidConfigKeyFinder;
import org.bolabaden.outrider.features.fleet.traefik.model.Rule;
import org.bolabaden.outrider.features.fleet.traefik.model.TraefikConfig;
import org.bolabaden.outrider.features.fleet.traefik.model.TraefikConfigTree;
import org.bolabaden.outrider.support.names.HostName;
import org.snakeyaml.engine.v2.exceptions.MarkedYamlEngineException;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;

/**
 * One of the user's files in Traefik's dynamic directory, as far as the overview needs it.
 *
 * @param hosts the hosts that its routers name; none if the file is a Go template, whose result is not known
 * @param brokenLine the line at which the file is no valid YAML or TOML; 0 if the parser names none
 * @param defined the full names of its HTTP middlewares and services
 * @param unknownKey the path of a key that no known Traefik has
 * @param emptySection the path of a section that Traefik refuses for being empty
 */
public record UserDynamicFile(
        Path path,
        Set<String> hosts,
        OptionalInt brokenLine,
        Set<String> defined,
        Optional<String> unknownKey,
        Optional<String> emptySection) {

    static UserDynamicFile of(Path path, String text, TraefikConfig read) {
        if (text.contains("{{")) {
            return new UserDynamicFile(
                    path, Set.of(), OptionalInt.empty(), Set.of(), Optional.empty(), Optional.empty());
        }
        Set<String> hosts = Stream.concat(
                        read.http().routers().values().stream(), read.tcp().routers().values().stream())
                .flatMap(router -> Rule.readOrGuess(router.ruleText()).hosts().stream())
                .filter(HostName::isValid)
                .collect(Collectors.toCollection(TreeSet::new));
        Set<String> defined = new TreeSet<>(read.http().middlewares().keySet());
        defined.addAll(read.http().services().keySet());
        try {
            TraefikConfigTree tree = isToml(path) ? FileConfigParser.toml(text) : FileConfigParser.yaml(text);
            return new UserDynamicFile(
                    path,
                    hosts,
                    OptionalInt.empty(),
                    defined,
                    InvalidConfigKeyFinder.unknown(tree).findFirst(),
                    InvalidConfigKeyFinder.empty(tree).findFirst());
        } catch (YamlEngineException | JsonProcessingException invalid) {
            // Only the line is kept, since the parser's message quotes the text, which may hold a password.
            int line = invalid instanceof MarkedYamlEngineException marked
                    ? marked.getProblemMark().map(mark -> mark.getLine() + 1).orElse(0)
                    : 0;
            return new UserDynamicFile(path, hosts, OptionalInt.of(line), Set.of(), Optional.empty(), Optional.empty());
        }
    }

    private static boolean isToml(Path path) {
        return path.toString().toLowerCase(Locale.ROOT).endsWith(".toml");
    }

    /** Returns the name of the file's format. */
    public String format() {
        return isToml(path) ? "TOML" : "YAML";
    }
}
