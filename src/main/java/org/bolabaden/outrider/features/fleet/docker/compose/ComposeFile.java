package org.bolabaden.outrider.features.fleet.docker.compose;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.yaml.ConfigurationException;
import org.bolabaden.outrider.core.config.yaml.ErrorCollector;
import org.bolabaden.outrider.core.config.yaml.SourceFile;
import org.bolabaden.outrider.core.config.yaml.SourcePosition;
import org.bolabaden.outrider.core.config.yaml.YamlNode;
import org.bolabaden.outrider.core.config.yaml.YamlReader;
import org.bolabaden.outrider.features.fleet.traefik.model.FileConfigParser;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;

/**
 * One parsed Compose file, in YAML or JSON, with the parts that only Docker Compose can resolve.
 *
 * @param places the places of its services, such as {@code compose.yaml:12}
 * @param tags the places of tags such as {@code !reset}
 */
record ComposeFile(Path path, JsonNode tree, Map<String, String> places, List<String> tags) {
    private static final Set<String> SECTIONS =
            Set.of("version", "name", "include", "services", "networks", "volumes", "secrets", "configs", "models");

    // The keys of a service in the Compose Specification.
    private static final Set<String> KEYS = Set.of("""
            annotations attach blkio_config build cap_add cap_drop cgroup cgroup_parent command configs container_name cpu_count
            cpu_percent cpu_period cpu_quota cpu_rt_period cpu_rt_runtime cpu_shares cpus cpuset credential_spec depends_on deploy develop
            device_cgroup_rules devices dns dns_opt dns_search domainname entrypoint env_file environment expose extends external_links
            extra_hosts gpus group_add healthcheck hostname image init ipc isolation label_file labels links logging mac_address mem_limit
            mem_reservation mem_swappiness memswap_limit models network_mode networks oom_kill_disable oom_score_adj pid pids_limit
            platform ports post_start pre_start pre_stop privileged profiles provider pull_policy pull_refresh_after read_only restart
            runtime scale secrets security_opt shm_size stdin_open stop_grace_period stop_signal storage_opt sysctls tmpfs tty ulimits
            use_api_socket user userns_mode uts volumes volumes_from working_dir""".split("\\s+"));

    /**
     * Parses a Compose file.
     *
     * @throws ConfigurationException if it is no Compose file
     */
    static ComposeFile read(SourceFile file) throws ConfigurationException {
        // Outrider's own YAML reader reports errors with their place. It refuses multi-line values, which Compose
        // accepts, so a second parser builds the tree.
        ErrorCollector errors = new ErrorCollector();
        Optional<YamlNode> root = new YamlReader(errors, key -> true).read(file);
        JsonNode tree;
        try {
            if (root.isEmpty()) {
                errors.throwIfAny();
            }
            tree = FileConfigParser.yaml(file.text(errors).orElseThrow()).node();
        } catch (YamlEngineException duplicateKey) {
            errors.throwIfAny();
            throw foreign(file);
        }
        if (!tree.path("services").isObject() && !tree.has("include")) {
            throw foreign(file);
        }
        String name = String.valueOf(file.path().getFileName());
        Map<String, String> places = new HashMap<>();
        if (root.orElseThrow() instanceof YamlNode.Mapping top
                && top.find("services").map(YamlNode.Entry::value).orElse(top) instanceof YamlNode.Mapping services) {
            services.entries()
                    .forEach(one -> places.put(
                            one.key().text(), name + ":" + one.key().position().line()));
        }
        return new ComposeFile(file.path(), tree, places, tags(errors, name));
    }

    private static List<String> tags(ErrorCollector errors, String name) {
        return errors.sorted().stream()
                .filter(error -> error.message().startsWith(YamlReader.FOREIGN_TAG))
                .map(error -> name + ":" + error.line())
                .toList();
    }

    private static ConfigurationException foreign(SourceFile file) {
        ErrorCollector errors = new ErrorCollector();
        errors.add(SourcePosition.startOf(file.path()), "has no services, expected a Compose file");
        return new ConfigurationException(errors.sorted());
    }

    /**
     * Returns true for what {@code docker compose config} prints: it names the project and each network, and has
     * absolute paths.
     */
    boolean isResolved() {
        return tree.has("name")
                && !tree.has("include")
                && tree.path("services")
                        .valueStream()
                        .allMatch(service -> (service.path("networks").isObject() || service.has("network_mode"))
                                && !service.has("extends")
                                && !service.path("label_file").isTextual()
                                && service.path("label_file")
                                        .valueStream()
                                        .allMatch(file -> file.asText().startsWith("/")));
    }

    /**
     * Returns the tags, includes and other references that may add labels which Outrider cannot see without Compose.
     */
    List<String> unfollowed() {
        List<String> found = new ArrayList<>();
        tags.forEach(place -> found.add("the tag at " + place + ", such as !reset or !override"));
        if (tree.has("include")) {
            found.add("include: " + texts(tree.path("include")) + " in " + path.getFileName());
        }
        tree.path("services")
                .forEachEntry((name, service) -> Stream.of("extends", "label_file")
                        .filter(key -> service.has(key) && !isResolved())
                        .forEach(key -> found.add(key + ": " + texts(service.path(key)) + " of " + name)));
        return found;
    }

    /** The keys that the Compose Specification does not have. */
    List<String> unknownKeys() {
        List<String> found = new ArrayList<>();
        unknown(tree, SECTIONS).forEach(key -> found.add("the unknown key " + key + " in " + path.getFileName()));
        tree.path("services")
                .forEachEntry((name, service) -> unknown(service, KEYS)
                        .forEach(key -> found.add("the unknown key " + key + " in the" + " service " + name)));
        return found;
    }

    private static Stream<String> unknown(JsonNode mapping, Set<String> known) {
        return mapping.propertyStream()
                .map(Map.Entry::getKey)
                .filter(key -> !known.contains(key) && !key.startsWith("x-"));
    }

    private static String texts(JsonNode value) {
        return value.isContainerNode()
                ? value.valueStream().map(ComposeFile::texts).collect(Collectors.joining(", "))
                : value.asText();
    }
}
