package org.bolabaden.outrider.features.fleet.traefik.model;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.toml.TomlMapper;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;

/**
 * Makes a configuration of a file of Traefik's file provider, in YAML or TOML.
 *
 * <p>A file that cannot be parsed, or that is a Go template, may still protect hosts. Each rule in its text then
 * becomes a router with the middleware {@link #UNSEEN}.
 */
public final class FileConfigParser {
    /** The name of Traefik's file provider. */
    public static final String PROVIDER = "file";

    /**
     * The name of a placeholder middleware for routers guessed from an unreadable file, whose real middlewares are
     * unknown.
     */
    public static final String UNSEEN = "?@" + PROVIDER;

    private static final Pattern RULE = Pattern.compile(
            "(?im)^(?![ \\t]*+#).*?\\brule[\"']?[ \\t]*[:=]\\s*+(?:[>|][+-]?\\s+|\"{3}\\s*|'{3}\\s*)?(.+)$");

    private static final Pattern TEMPLATED_HOST = Pattern.compile("(?i)\\bHost\\(`([^`\\n]*+)`");
    private static final Pattern ACTION = Pattern.compile("\\{\\{[^}]{0,200}+}}");

    private FileConfigParser() {}

    /** Reads a file's text; the ending of its name tells the format. */
    public static TraefikConfig read(String fileName, String text) {
        if (text.contains("{{")) {
            return guessed(fileName, text);
        }
        try {
            return of(fileName.toLowerCase(Locale.ROOT).endsWith(".toml") ? toml(text) : YamlTree.read(text), PROVIDER);
        } catch (JsonProcessingException | YamlEngineException invalid) {
            return guessed(fileName, text);
        }
    }

    /**
     * Returns the configuration that stands for a file which Outrider cannot open, although Traefik may. Such a file
     * may protect every host.
     */
    public static TraefikConfig unopened(String fileName) {
        return unreadable(fileName, List.of("PathPrefix(`/`)"));
    }

    /**
     * Parses YAML. Every scalar becomes text.
     *
     * @throws YamlEngineException if it is not valid
     */
    public static TraefikConfigTree yaml(String text) {
        return YamlTree.read(text);
    }

    /** Parses TOML. */
    public static TraefikConfigTree toml(String text) throws JsonProcessingException {
        return new TraefikConfigTree(new TomlMapper().readTree(text));
    }

    /** Reads a tree with the sections {@code http}, {@code tcp} and {@code tls}. */
    public static TraefikConfig of(TraefikConfigTree root, String provider) {
        return new TraefikConfig(
                Map.of(),
                routing(Protocol.HTTP, root, provider),
                routing(Protocol.TCP, root, provider),
                named(
                        root.at("tls", "options"),
                        provider,
                        (name, options) -> new TlsOptions(
                                name.equals(TlsOptions.DEFAULT + "@" + provider) ? TlsOptions.DEFAULT : name, options)),
                List.of(),
                Optional.empty());
    }

    private static TraefikConfig.Routing routing(Protocol protocol, TraefikConfigTree root, String provider) {
        TraefikConfigTree section = root.at(protocol.key());
        return new TraefikConfig.Routing(
                named(
                        section.at("routers"),
                        provider,
                        (name, router) -> Router.of(protocol, name, name, router, Rule.Syntax.EITHER)),
                named(section.at("services"), provider, (name, service) -> new TraefikService(protocol, name, service)),
                named(
                        section.at("middlewares"),
                        provider,
                        (name, middleware) -> new Middleware(protocol, name, middleware)));
    }

    private static <E extends ConfigElement> Map<String, E> named(
            TraefikConfigTree all, String provider, BiFunction<String, TraefikConfigTree, E> element) {
        return TraefikConfig.byName(
                all.keys().stream().map(name -> element.apply(name + "@" + provider, all.at(name))));
    }

    private static TraefikConfig guessed(String fileName, String text) {
        Stream<String> written = RULE.matcher(text).results().map(rule -> rule.group(1));
        boolean mayProtect = text.toLowerCase(Locale.ROOT).contains("middlewares");
        Stream<String> templated = TEMPLATED_HOST
                .matcher(text)
                .results()
                .map(host -> host.group(1))
                .filter(host -> mayProtect && host.contains("{{"))
                .map(FileConfigParser::anyValue);
        return unreadable(fileName, Stream.concat(written, templated).toList());
    }

    /**
     * Returns a {@code HostRegexp} rule for a host that contains Go template actions, such as
     * {@code app.{{ env "DOMAIN" }}}. Each action matches any text.
     */
    private static String anyValue(String host) {
        // A template action that is not closed may stand for all the text that follows it.
        return Stream.of(ACTION.matcher(host)
                        .replaceAll("\n")
                        .replaceFirst("(?s)\\{\\{.*", "\n")
                        .split("\n", -1))
                .map(com.google.re2j.Pattern::quote)
                .collect(Collectors.joining(".+", "HostRegexp(`^", "$`)"));
    }

    private static TraefikConfig unreadable(String fileName, List<String> rules) {
        ObjectNode root = JsonNodeFactory.instance.objectNode();
        ObjectNode routers = root.putObject("http").putObject("routers");
        rules.forEach(rule -> routers.putObject(fileName + ":" + (routers.size() + 1))
                .put("rule", rule)
                .put("middlewares", UNSEEN));
        TraefikConfig read = of(new TraefikConfigTree(root), PROVIDER);
        return new TraefikConfig(Map.of(), read.http(), read.tcp(), Map.of(), List.of(fileName), Optional.empty());
    }
}
