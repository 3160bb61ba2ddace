package org.bolabaden.outrider.docker;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.bolabaden.outrider.docker.Container.Port;
import org.bolabaden.outrider.registry.yaml.ConfigurationException;
import org.bolabaden.outrider.registry.yaml.Problems;
import org.bolabaden.outrider.registry.yaml.SourceFile;
import org.bolabaden.outrider.registry.yaml.SourcePosition;
import org.bolabaden.outrider.registry.yaml.Yaml;
import org.bolabaden.outrider.registry.yaml.YamlReader;

/**
 * The services of Compose files that lie in one directory. A later file goes on with what an earlier one began, as {@code -f} has it.
 * YAML and JSON, as people write them and as {@code docker compose config} prints them.
 */
public final class ComposeProject {
    private static final String REMEDY = "import what 'docker compose config' prints";

    private final Variables variables;
    private final Map<String, Draft> services = new LinkedHashMap<>();

    /** What the files so far say of a service. */
    private static final class Draft {
        private final Map<String, String> labels = new LinkedHashMap<>();
        private final List<Port> ports = new ArrayList<>();
        private String place = "";
        private String image = "";
        private String network = "";
        private String unclear = "";
    }

    private ComposeProject(Variables variables) {
        this.variables = variables;
    }

    /**
     * The containers of all files, of those of one directory together.
     *
     * @param environment whose variables go before those of {@code .env}
     * @throws ConfigurationException when one of them is no Compose file
     */
    public static List<Container> read(List<SourceFile> files, Map<String, String> environment)
            throws ConfigurationException {
        Map<Path, ComposeProject> projects = new LinkedHashMap<>();
        for (SourceFile file : files) {
            Path directory = file.path().toAbsolutePath().resolveSibling("").normalize();
            projects.computeIfAbsent(directory, first -> new ComposeProject(Variables.of(directory, environment)))
                    .add(file);
        }
        return projects.values().stream().flatMap(ComposeProject::containers).toList();
    }

    private void add(SourceFile file) throws ConfigurationException {
        Problems problems = new Problems();
        // Of what a service does with its text nothing matters here, so most mistakes do not either.
        Optional<Yaml> root = new YamlReader(problems, key -> true).read(file);
        if (root.isEmpty()) {
            problems.throwIfAny();
        }
        Optional<Yaml.Mapping> named = root.flatMap(yaml -> mapping(yaml, "services"));
        if (named.isEmpty()) {
            Problems foreign = new Problems();
            foreign.add(
                    SourcePosition.startOf(file.path()),
                    "has no services, expected a Compose file; files that it includes have to be named too");
            foreign.throwIfAny();
        }
        for (Yaml.Entry service : named.orElseThrow().entries()) {
            if (service.value() instanceof Yaml.Mapping keys) {
                Draft draft = services.computeIfAbsent(service.key().text(), first -> new Draft());
                draft.place =
                        file.path().getFileName() + ":" + service.key().place().line();
                add(keys, draft);
            }
        }
    }

    private void add(Yaml.Mapping keys, Draft draft) {
        keys.find("image").ifPresent(entry -> draft.image = text(entry.value(), draft));
        keys.find("network_mode").ifPresent(entry -> draft.network = text(entry.value(), draft));
        if (keys.find("extends").isPresent()) {
            draft.unclear = "it extends another service: " + REMEDY;
        }
        // Those of deploy are for Swarm, and some people write them there alone.
        mapping(keys, "deploy")
                .flatMap(deploy -> deploy.find("labels"))
                .ifPresent(entry -> labels(entry.value(), draft));
        keys.find("labels").ifPresent(entry -> labels(entry.value(), draft));
        items(keys, "ports").forEach(port -> port(port, draft));
        items(keys, "expose").forEach(port -> port(port, draft));
    }

    private static Optional<Yaml.Mapping> mapping(Yaml yaml, String key) {
        return yaml instanceof Yaml.Mapping all
                ? all.find(key)
                        .map(Yaml.Entry::value)
                        .filter(Yaml.Mapping.class::isInstance)
                        .map(Yaml.Mapping.class::cast)
                : Optional.empty();
    }

    private static Stream<Yaml> items(Yaml.Mapping keys, String key) {
        return keys.find(key).stream()
                .map(Yaml.Entry::value)
                .flatMap(value -> value instanceof Yaml.Sequence list ? list.items().stream() : Stream.empty());
    }

    private void labels(Yaml written, Draft draft) {
        switch (written) {
            case Yaml.Mapping map ->
                map.entries()
                        .forEach(label ->
                                draft.labels.put(variables.fill(label.key().text()), text(label.value(), draft)));
            case Yaml.Sequence list ->
                list.items().forEach(item -> {
                    String[] label = text(item, draft).split("=", 2);
                    draft.labels.put(label[0].strip(), label.length == 1 ? "" : label[1]);
                });
            default -> draft.unclear = "its labels are neither a list nor a mapping";
        }
    }

    private void port(Yaml written, Draft draft) {
        try {
            draft.ports.addAll(
                    written instanceof Yaml.Mapping parts
                            ? WrittenPorts.ports(
                                    part(parts, "target", draft),
                                    part(parts, "published", draft),
                                    part(parts, "host_ip", draft),
                                    Optional.of(part(parts, "protocol", draft))
                                            .filter(protocol -> !protocol.isEmpty())
                                            .orElse("tcp"))
                            : WrittenPorts.read(text(written, draft)));
        } catch (IllegalArgumentException unreadable) {
            String text = String.valueOf(unreadable.getMessage());
            draft.unclear = Variables.missing(text)
                    .map(ComposeProject::missing)
                    .orElse("a port of it cannot be read, expected one such as \"8080:80\"");
        }
    }

    private String part(Yaml.Mapping port, String key, Draft draft) {
        return port.find(key).map(entry -> text(entry.value(), draft)).orElse("");
    }

    private String text(Yaml value, Draft draft) {
        return switch (value) {
            case Yaml.Scalar scalar -> scalar.type() == Yaml.Scalar.Type.NOTHING ? "" : variables.fill(scalar.text());
            default -> {
                draft.unclear = "line " + value.place().line() + " is not a text on one line";
                yield "";
            }
        };
    }

    /** What is said of a variable that nobody set. */
    public static String missing(String variable) {
        return variable + " is not set here: write it into .env beside the file, or " + REMEDY;
    }

    private Stream<Container> containers() {
        return services.entrySet().stream().map(service -> container(service.getKey(), service.getValue()));
    }

    private Container container(String name, Draft draft) {
        // Behind a VPN, the other container publishes the ports.
        List<Port> ports = draft.network.startsWith("service:")
                ? Optional.ofNullable(services.get(draft.network.substring("service:".length())))
                        .map(other -> other.ports)
                        .orElse(List.of())
                : draft.ports;
        return new Container(
                name,
                draft.place,
                draft.image,
                draft.labels,
                ports,
                draft.network.equals("host"),
                Optional.of(draft.unclear).filter(text -> !text.isEmpty()));
    }
}
