package org.bolabaden.outrider.cli.nodes;

import com.fasterxml.jackson.core.JsonProcessingException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.bolabaden.outrider.cli.command.BaseCommand;
import org.bolabaden.outrider.cli.edit.merge.ByteText;
import org.bolabaden.outrider.features.fleet.traefik.model.FileConfigParser;
import org.bolabaden.outrider.features.fleet.traefik.model.TraefikConfigTree;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Writes a line into {@code routers} for each router below {@code dynamic/}: its entry points, a tab, and its place. */
@Command(name = "routers", hidden = true, description = "Lists the entry points of the routers in Traefik's files.")
final class RouterEntryPointsCommand extends BaseCommand {
    private static final Pattern WRITTEN_LIST =
            Pattern.compile("(?i)entrypoints\\s*[:=]\\s*(\\[[^\\]]*|(?:-\\s+\\S+\\s*)++|[\\w,-]+)");

    @Parameters(index = "0", paramLabel = "DIRECTORY")
    Path directory = Path.of("");

    @Parameters(index = "1", paramLabel = "ORIGIN", description = "The directory from which the files were copied")
    String origin = "";

    @Override
    public Integer call() throws IOException {
        CopiedFiles copies = new CopiedFiles(directory);
        List<String> lines = new ArrayList<>();
        new TreeMap<>(copies.below("dynamic").read()).forEach((file, text) -> {
            for (String names : entryPoints(file, ByteText.unicode(text))) {
                lines.add(ByteText.of(names + "\ta router of " + origin + "/") + file);
            }
        });
        copies.write("routers", ByteText.joined(lines));
        return FINE;
    }

    /** Returns the entry points of each router that names any, separated by commas. */
    static List<String> entryPoints(String file, String text) {
        if (text.contains("{{")) {
            return guessed(text);
        }
        try {
            TraefikConfigTree tree = file.endsWith(".toml") ? FileConfigParser.toml(text) : FileConfigParser.yaml(text);
            return Stream.of("http", "tcp", "udp")
                    .flatMap(protocol -> tree.at(protocol, "routers").items().stream())
                    .map(router -> String.join(",", router.at("entryPoints").texts()))
                    .filter(names -> !names.isEmpty())
                    .toList();
        } catch (JsonProcessingException | YamlEngineException invalid) {
            return guessed(text);
        }
    }

    /** Only Traefik knows what a Go template gives, and it may still run on an earlier version of an invalid file. */
    private static List<String> guessed(String text) {
        return WRITTEN_LIST
                .matcher(text.replaceAll("(?m)(^|\\s)#.*|[\"']", ""))
                .results()
                .map(list -> list.group(1).replaceAll("\\[|-\\s", " ").strip().replaceAll("[\\s,]+", ","))
                .filter(names -> !names.isEmpty())
                .toList();
    }
}
