package org.bolabaden.outrider.endtoend.rig;

import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * A host on which {@code bootstrap.sh} has run. The node's directory is the host's root, and each program runs as
 * compose.yaml says. Docker and its filter run from the beginning.
 */
public final class InstalledNode {
    public static final String ETC = "/etc/bolabaden";
    public static final String STATE = "/var/lib/bolabaden";

    /** The CAs that the images trust. */
    public static final String TRUSTED = "/etc/ssl/certs/ca-certificates.crt";

    private final FleetNode node;
    private final JsonNode compose;
    private final StandInDocker docker;
    private final Map<String, Daemon> others;

    InstalledNode(FleetNode node, JsonNode compose, Path trusted) {
        this.node = node;
        this.compose = compose;
        YamlFile.parse(new YamlFile(path(ETC + "/compose.hosts.yaml")).text())
                .path("services")
                .properties()
                .forEach(
                        service -> override(service.getKey(), service.getValue().toString()));
        copy(trusted, path(TRUSTED));
        docker = new StandInDocker(node, path("/var/run/docker.sock"));
        others = Map.of(
                "docker-filter", new Service("docker-filter", Image.haproxy(haproxy())),
                "redis", new Service("redis", Image.redis()),
                "sentinel", new Service("sentinel", Image.redis()));
    }

    /** Where the test finds a path of this host, such as {@code /etc/bolabaden/node.env}. */
    public Path path(String onHost) {
        return node.directory().resolve(onHost.substring(1));
    }

    /** Where the test finds what a service sees at that path, which may be relative to its working directory. */
    public Path pathOf(String service, String inContainer) {
        Path wanted = Path.of(service(service).path("working_dir").asText("/")).resolve(inContainer);
        JsonNode volume = service(service)
                .path("volumes")
                .valueStream()
                .filter(one -> wanted.startsWith(one.path("target").asText()))
                .max(Comparator.comparing(one -> one.path("target").asText()))
                .orElseThrow(() -> new AssertionError("no volume of " + service + " holds " + wanted));
        return path(volume.path("source").asText())
                .resolve(Path.of(volume.path("target").asText()).relativize(wanted));
    }

    public YamlFile traefikYml() {
        return new YamlFile(path(ETC + "/traefik/traefik.yml"));
    }

    public YamlFile watcher() {
        return new YamlFile(path(ETC + "/watcher.yaml"));
    }

    public YamlFile registry() {
        return new YamlFile(path(ETC + "/registry/services.yaml"));
    }

    /** The token that reading needs. */
    public String statusToken() {
        return new YamlFile(path(ETC + "/secrets/status_token")).text().strip();
    }

    /** Copies a file beside traefik.yml, and returns the path at which Traefik sees it. */
    public String giveTraefik(Path file) {
        String inContainer = "/etc/traefik/" + file.getFileName();
        copy(file, pathOf("traefik", inContainer));
        return inContainer;
    }

    /**
     * Adds keys to a service for its next start, as a compose.override.yaml does. Lists grow, and volumes have the long
     * form.
     */
    public InstalledNode override(String service, String yaml) {
        ObjectNode more = YamlFile.parse(yaml);
        more.properties().stream()
                .filter(key -> key.getValue().isArray())
                .forEach(key -> service(service).path(key.getKey()).forEach(more.withArrayProperty(key.getKey())::add));
        YamlFile.merge(service(service), more);
        return this;
    }

    /** The program of a service of compose.yaml. */
    public Daemon program(String service) {
        return switch (service) {
            case "traefik" -> node.traefik();
            case "haproxy" -> node.haproxy();
            case "outrider" -> node.outrider();
            default -> others.get(service);
        };
    }

    public StandInDocker docker() {
        return docker;
    }

    /** Whether the node's profiles start that service. */
    boolean runs(String service) {
        String profile = service(service).path("profiles").path(0).asText();
        return new YamlFile(path(ETC + "/.env"))
                .text()
                .lines()
                .anyMatch(line -> line.matches("COMPOSE_PROFILES=(.*,)?" + profile + "(,.*)?"));
    }

    void startFilter() {
        Daemon filter = program("docker-filter");
        if (runs("docker-filter")) {
            filter.start();
            Path socket = pathOf("docker-filter", "/run/docker-filter/docker.sock");
            await().atMost(Daemon.TIMEOUT).until(() -> Files.exists(socket) || !filter.isRunning());
            if (!filter.isRunning()) {
                throw new AssertionError("docker-filter does not start: " + filter.log());
            }
        }
    }

    /** The HAProxy of the line that compose.yaml names. */
    public Path haproxy() {
        return ComposeServices.haproxy();
    }

    /** In bytes, or 0 for none. */
    long memoryLimit(String service) {
        return compose.path("services").path(service).path("mem_limit").asLong();
    }

    /** An older Traefik gets a copy of traefik.yml mounted over the file, which stays as the installer wrote it. */
    List<String> traefikCommand(Path program) {
        ObjectNode service = service("traefik").deepCopy();
        Departures.forOlderTraefik(traefikYml().text(), program).ifPresent(text -> {
            node.write("older-traefik.yml", text);
            service.withArrayProperty("volumes").add(YamlFile.parse("""
                    {type: bind, source: /older-traefik.yml, target: /etc/traefik/traefik.yml, read_only: true}
                    """));
        });
        return command(service, Image.traefik(program), List.of());
    }

    /** Starts the service. The image's arguments count where compose.yaml has no command. */
    public List<String> command(String service, Image image, String... imagesArguments) {
        return command(service(service), image, List.of(imagesArguments));
    }

    private List<String> command(JsonNode service, Image image, List<String> imagesArguments) {
        List<String> words = Stream.concat(
                        wordsOr(service.path("entrypoint"), image.entrypoint()),
                        wordsOr(service.path("command"), imagesArguments))
                .toList();
        return new ContainerScript(service, node.directory()).command(image, compose.path("secrets"), words);
    }

    /** Runs those words in a further container of the service, as {@code docker compose run} does. */
    List<String> commandBeside(String service, Image image, List<String> words) {
        return new ContainerScript(service(service), node.directory()).command(image, compose.path("secrets"), words);
    }

    private static Stream<String> wordsOr(JsonNode words, List<String> otherwise) {
        return words.isArray() ? words.valueStream().map(JsonNode::asText) : otherwise.stream();
    }

    private ObjectNode service(String name) {
        return (ObjectNode) compose.path("services").get(name);
    }

    private static void copy(Path from, Path to) {
        try {
            Files.createDirectories(to.getParent());
            Files.copy(from, to, StandardCopyOption.REPLACE_EXISTING, StandardCopyOption.COPY_ATTRIBUTES);
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    public void close() {
        others.values().forEach(Daemon::kill);
        docker.close();
    }

    /** A service that needs nothing but compose.yaml. */
    private final class Service extends Daemon {
        private final String name;
        private final Image image;

        Service(String name, Image image) {
            super(node, name);
            this.name = name;
            this.image = image;
        }

        @Override
        List<String> prepare() {
            return command(name, image);
        }
    }
}
