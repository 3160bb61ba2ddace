package org.bolabaden.outrider.cli.importing;

import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Stream;
import org.bolabaden.outrider.endtoend.rig.Container;
import org.bolabaden.outrider.endtoend.rig.LoopbackNetwork;
import org.bolabaden.outrider.endtoend.rig.StandInDocker;
import org.bolabaden.outrider.features.fleet.traefik.TraefikProcess;

/**
 * A real Traefik with one static configuration, which runs one original after the other from its labels and its dynamic
 * file.
 */
final class OriginalTraefik implements AutoCloseable {
    /** The header by which the access log tells requests apart. */
    static final String PROBE = "X-Probe";

    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    private final StandInDocker docker;
    private final Map<String, String> entryPoints = new HashMap<>();
    private final TraefikProcess traefik;
    private final Path log;
    private int served;

    /** Each entry point gets a free port of loopback in place of its own. */
    OriginalTraefik(Path directory, ObjectNode settings) throws IOException {
        docker = new StandInDocker(Files.createTempDirectory(directory, ""));
        log = Files.createTempFile(directory, "access", ".log");
        TraefikProcess.Builder builder = TraefikProcess.traefik().oftenChanged().throttle(Duration.ofMillis(10));
        settings.path("entrypoints").deepCopy().forEachEntry((name, keys) -> {
            entryPoints.put(((ObjectNode) keys).remove("address").asText(), name);
            builder.entryPoint(name);
            if (!keys.isEmpty()) {
                builder.options(name, keys.toString().replaceAll("^\\{|}$", ""));
            }
        });
        ObjectNode provider =
                settings.at("/providers/docker") instanceof ObjectNode own ? own.deepCopy() : settings.objectNode();
        traefik = builder.settings("""
                  docker: %s
                accessLog: {filePath: '%s', format: json, addInternals: true, fields: {headers: {names: {%s: keep}}}}
                """.formatted(provider.put("endpoint", "unix://" + docker.socket()), log, PROBE)
                        + (settings.has("core") ? "core: " + settings.path("core") : ""))
                .start();
    }

    void serve(TraefikOriginal original) throws IOException {
        String mark = "mark" + ++served;
        ObjectNode services = (ObjectNode) original.tree("compose.yaml").path("services");
        services.putObject(mark)
                .putObject("labels")
                .put("traefik.enable", "true")
                .put("traefik.http.routers." + mark + ".rule", "Host(`mark.invalid`)")
                .put("traefik.http.routers." + mark + ".entrypoints", "traefik")
                .put("traefik.http.services." + mark + ".loadbalancer.server.port", "1");
        docker.replaceAll(services.propertyStream()
                .map(one -> container(one.getKey(), one.getValue()))
                .toList());
        traefik.write("dynamic.yml", original.files().getOrDefault("dynamic.yml", ""));
        traefik.write(
                "mark.yml",
                "http: {routers: {%s: {rule: 'Host(`%<s.invalid`)', entryPoints: [traefik], service: noop@internal}}}"
                        .formatted(mark));
        await("Traefik reads the labels")
                .atMost(TIMEOUT)
                .pollDelay(Duration.ZERO)
                .until(() -> traefik.api("http/routers/" + mark + "@docker").has("name"));
        traefik.awaitRouter(mark);
        Files.write(log, new byte[0], StandardOpenOption.TRUNCATE_EXISTING);
    }

    private static Container container(String name, JsonNode service) {
        Map<Integer, Integer> exposed = new HashMap<>();
        Stream.of("ports", "expose")
                .flatMap(key -> service.path(key).valueStream())
                .forEach(port -> exposed.put(Integer.valueOf(port.asText().replaceAll(".*:|/.*", "")), 0));
        return new Container(name, LoopbackNetwork.ADDRESS, TraefikOriginal.labels(service), exposed, "", Map.of());
    }

    /** The port that stands for an address of the original, such as {@code :443}; 0 if it has no such entry point. */
    int port(String address) {
        return entryPoints.containsKey(address) ? traefik.port(entryPoints.get(address)) : 0;
    }

    /** The routers that took these requests, by the value of {@link #PROBE}, without entry point and provider. */
    Map<String, String> routers(Collection<String> probes) {
        Map<String, String> routers = new HashMap<>();
        ObjectMapper json = new ObjectMapper();
        await("Traefik logs each request")
                .atMost(TIMEOUT)
                .pollDelay(Duration.ZERO)
                .until(() -> {
                    for (String line : Files.readAllLines(log)) {
                        JsonNode entry = json.readTree(line.endsWith("}") ? line : "{}");
                        routers.put(
                                entry.path("request_" + PROBE).asText(),
                                entry.path("RouterName")
                                        .asText()
                                        .replaceAll(
                                                "^"
                                                        + entry.path("entryPointName")
                                                                .asText() + "-|@.*",
                                                ""));
                    }
                    return routers.keySet().containsAll(probes);
                });
        return routers;
    }

    @Override
    public void close() {
        traefik.close();
        docker.close();
    }
}
