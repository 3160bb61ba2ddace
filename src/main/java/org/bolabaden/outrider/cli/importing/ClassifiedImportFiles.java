package org.bolabaden.outrider.cli.importing;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.bolabaden.outrider.cli.importing.draft.ImportResult;
import org.bolabaden.outrider.cli.importing.haproxy.HaproxyConfigImporter;
import org.bolabaden.outrider.cli.importing.traefik.TraefikConfigSource;
import org.bolabaden.outrider.core.config.yaml.ConfigurationException;
import org.bolabaden.outrider.core.config.yaml.ErrorCollector;
import org.bolabaden.outrider.core.config.yaml.SourceFile;
import org.bolabaden.outrider.core.config.yaml.SourcePosition;
import org.bolabaden.outrider.core.config.yaml.YamlReader;
import org.bolabaden.outrider.core.haproxy.cfg.ProxySection;
import org.bolabaden.outrider.features.fleet.traefik.model.FileConfigParser;
import org.bolabaden.outrider.features.fleet.traefik.model.TraefikConfigTree;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;

/**
 * Tells the proxies' files from others by their content, and reads them.
 *
 * @param results the results from HAProxy's files
 * @param statics Traefik's static files
 * @param dynamics Traefik's dynamic files
 * @param others files of neither proxy
 */
public record ClassifiedImportFiles(
        List<ImportResult> results,
        List<TraefikConfigTree> statics,
        List<TraefikConfigSource> dynamics,
        List<SourceFile> others) {
    private static final Pattern HAPROXY = Pattern.compile("(?m)^[ \\t]*(frontend|listen|backend)[ \\t]+[^\\s:=]");
    private static final Pattern COMPOSE = Pattern.compile("(?m)^services:");
    private static final String SECTIONS = "(?i:http|tcp|udp|tls|entryPoints|providers)";
    private static final Pattern TOML = Pattern.compile("(?m)^[ \\t]*\\[{1,2}" + SECTIONS + "[.\\]]");
    private static final Pattern YAML = Pattern.compile("(?m)^(\\{\\s*)?[\"']?" + SECTIONS + "[\"']?:");

    /**
     * Sorts and reads the files.
     *
     * @throws ConfigurationException when a file is no text, or one of Traefik's cannot be read
     */
    public static ClassifiedImportFiles read(List<SourceFile> files) throws ConfigurationException {
        ClassifiedImportFiles read =
                new ClassifiedImportFiles(new ArrayList<>(), new ArrayList<>(), new ArrayList<>(), new ArrayList<>());
        ErrorCollector errors = new ErrorCollector();
        for (SourceFile file : files) {
            String name = String.valueOf(file.path().getFileName());
            Optional<String> decoded = file.text(errors);
            if (decoded.isEmpty()) {
                continue;
            }
            String text = decoded.get();
            String flush = unindented(text);
            if (COMPOSE.matcher(flush).find()) {
                read.others.add(file);
            } else if (isTraefik(text, flush)) {
                tree(file, text, errors).ifPresent(tree -> read.add(name, tree));
            } else if (isHaproxy(file)) {
                read.results.addAll(
                        new HaproxyConfigImporter(name, ProxySection.of(text, read.results.isEmpty())).read());
            } else {
                read.others.add(file);
            }
        }
        errors.throwIfAny();
        return read;
    }

    /** Returns true for a haproxy.cfg, and false for a file of Compose or Traefik that has such lines in a value. */
    static boolean isHaproxy(SourceFile file) {
        String text = file.text(new ErrorCollector()).orElse("");
        String flush = unindented(text);
        return HAPROXY.matcher(text).find() && !COMPOSE.matcher(flush).find() && !isTraefik(text, flush);
    }

    private static boolean isTraefik(String text, String flush) {
        return YAML.matcher(flush).find() || TOML.matcher(text).find();
    }

    /** Adds a file of Traefik's. A static file may name itself as the dynamic one, and then counts as both. */
    private void add(String name, TraefikConfigTree tree) {
        if (tree.node() instanceof ObjectNode all
                && (tree.at("entryPoints").exists() || tree.at("providers").exists())) {
            List<String> dynamic = tree.keys().stream()
                    .filter(key -> key.matches("(?i)http|tcp|udp|tls"))
                    .toList();
            statics.add(new TraefikConfigTree(all.deepCopy().without(dynamic)));
            if (!dynamic.isEmpty()) {
                dynamics.add(TraefikConfigSource.ofFile(name, new TraefikConfigTree(all.retain(dynamic))));
            }
        } else {
            dynamics.add(TraefikConfigSource.ofFile(name, tree));
        }
    }

    /** Removes comments and the common indentation, since a YAML file may be indented as a whole. */
    private static String unindented(String text) {
        return text.lines()
                .filter(line -> !line.isBlank()
                        && !line.startsWith("---")
                        && !line.strip().startsWith("#"))
                .collect(Collectors.joining("\n"))
                .stripIndent();
    }

    private static Optional<TraefikConfigTree> tree(SourceFile file, String text, ErrorCollector errors) {
        if (text.lines().anyMatch(line -> line.contains("{{") && !line.strip().startsWith("#"))) {
            errors.add(
                    SourcePosition.startOf(file.path()),
                    "has Go templates ('{{'), expected the rendered file, or --traefik with the API of the Traefik"
                            + " that reads it");
            return Optional.empty();
        }
        if (YAML.matcher(unindented(text)).find()) {
            return yaml(file, text, errors);
        }
        try {
            return Optional.of(FileConfigParser.toml(text));
        } catch (JsonProcessingException broken) {
            errors.add(
                    new SourcePosition(
                            file.path(),
                            broken.getLocation() == null
                                    ? 1
                                    : Math.max(1, broken.getLocation().getLineNr()),
                            1),
                    "is not valid TOML, expected a file that Traefik reads");
            return Optional.empty();
        }
    }

    /**
     * Parses YAML. Outrider's own reader reports errors with their place. It refuses multi-line values, which Traefik
     * accepts, so a second parser builds the tree.
     */
    private static Optional<TraefikConfigTree> yaml(SourceFile file, String text, ErrorCollector errors) {
        ErrorCollector own = new ErrorCollector();
        try {
            if (new YamlReader(own, key -> true).read(file).isPresent()) {
                return Optional.of(FileConfigParser.yaml(text));
            }
        } catch (YamlEngineException duplicateKey) {
            own.add(SourcePosition.startOf(file.path()), "has a key twice, expected a file that Traefik reads");
        }
        errors.addAll(own);
        return Optional.empty();
    }
}
