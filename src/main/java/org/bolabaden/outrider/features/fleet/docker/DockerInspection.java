package org.bolabaden.outrider.features.fleet.docker;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.OffsetDateTime;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.bolabaden.outrider.support.http.HttpExchange;
import org.bolabaden.outrider.support.json.JsonTrees;

/**
 * What {@code docker inspect} and {@code docker cp} show. That includes secrets, so only a command asks for it, never
 * the sidecar.
 */
public record DockerInspection(DockerApi docker) {
    private static final int TIMEOUT_MILLIS = 10_000;
    private static final int OK = 200;
    private static final int NOT_FOUND = 404;
    private static final int TAR_BLOCK = 512;
    private static final int TAR_END = 2 * TAR_BLOCK;

    private record Response(ByteBuffer body, String stat) {}

    /**
     * Docker's description of each running container.
     *
     * @throws IOException if Docker does not answer, or refuses
     */
    public List<JsonNode> containers() throws IOException {
        String version = docker.version();
        List<JsonNode> all = new ArrayList<>();
        for (JsonNode listed : docker.list(version)) {
            Optional<Response> response =
                    get(version + "/containers/" + encoded(listed.path("Id").asText()) + "/json");
            if (response.isPresent()) {
                all.add(JsonTrees.parse(response.get().body().array()));
            }
        }
        return all;
    }

    /**
     * The file at that path in the container, or the one that a link there leads to; empty if there is none.
     *
     * @throws IOException if Docker does not answer, or the path is not a regular file
     */
    public Optional<FileInContainer> file(String container, String path) throws IOException {
        Optional<Response> response = archive(container, path);
        String target =
                response.isPresent() ? stat(response.get()).path("linkTarget").asText() : "";
        if (!target.isEmpty()) {
            // Following one link is enough: Docker reports the final target of a chain of symbolic links.
            response = archive(container, target);
        }
        return response.isPresent() ? Optional.of(unpacked(response.get(), path)) : Optional.empty();
    }

    /** A tar archive of one file ends in that file's blocks and two empty ones. */
    private static FileInContainer unpacked(Response response, String path) throws IOException {
        JsonNode stat = stat(response);
        long size = stat.path("size").asLong();
        long start = response.body().limit() - TAR_END - Math.ceilDiv(size, TAR_BLOCK) * TAR_BLOCK;
        // In Go's mode, the top eight bits mark directories, links and devices.
        if (stat.path("mode").asLong() >= 1 << 24 || size < 0 || start < TAR_BLOCK) {
            throw new IOException(path + " in the container is not a regular file");
        }
        return new FileInContainer(
                new String(response.body().array(), (int) start, (int) size, StandardCharsets.UTF_8),
                OffsetDateTime.parse(stat.path("mtime").asText()).toInstant().truncatedTo(ChronoUnit.SECONDS));
    }

    private static JsonNode stat(Response response) throws IOException {
        return JsonTrees.parse(Base64.getDecoder().decode(response.stat()));
    }

    private Optional<Response> archive(String container, String path) throws IOException {
        return get(docker.version() + "/containers/" + encoded(container) + "/archive?path=" + encoded(path));
    }

    private Optional<Response> get(String path) throws IOException {
        try (HttpExchange exchange = new HttpExchange(docker.connect(TIMEOUT_MILLIS))) {
            int status = exchange.send("GET", path, Map.of("Host", "docker"), new byte[0]);
            if (status == NOT_FOUND) {
                return Optional.empty();
            }
            if (status != OK) {
                throw new IOException(docker.socket() + " answered " + status + " to GET " + path
                        + ": expected Docker's own socket, not a socket proxy that filters requests");
            }
            String stat = exchange.header("X-Docker-Container-Path-Stat").orElse("");
            return Optional.of(new Response(ByteBuffer.wrap(docker.readAll(exchange)), stat));
        }
    }

    private static String encoded(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8);
    }
}
