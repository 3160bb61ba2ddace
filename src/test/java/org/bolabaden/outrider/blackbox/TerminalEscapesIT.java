package org.bolabaden.outrider.blackbox;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import com.sun.net.httpserver.HttpExchange;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.bolabaden.outrider.support.http.PlainHttpServer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Escape sequences from a backend, a peer, a git server, a file name or a fake sidecar never reach the terminal. */
@Tag("long")
class TerminalEscapesIT {
    /** A window's title, the cursor, an eight-bit sequence, the clipboard, a line written over, a text turned round. */
    private static final String HOSTILE =
            "\u001b]0;owned\u0007\u001b[2J\u001b[H\u009b31m\u001b]52;c;cm0gLXJm\u0007\rfine\b\u007f\u202etxt\u200b";

    private static final Pattern HIDDEN = Pattern.compile("[\\p{Cntrl}\\p{Cf}\\x{80}-\\x{9f}&&[^\\n\\t]]");
    private static final ObjectMapper JSON = new ObjectMapper();

    @TempDir
    static Path directory;

    private static PlainHttpServer hostile;
    private static Sidecar sidecar;
    /** Commands with this configuration ask a server that gives the sidecar's responses a hostile twist. */
    private static Path deceived;

    @BeforeAll
    static void aSidecarAmongHostileNeighbours() throws IOException {
        hostile = new PlainHttpServer(TerminalEscapesIT::deceive);
        int port = hostile.port();
        Path words = Files.writeString(directory.resolve("words"), HOSTILE);
        sidecar = new Sidecar(directory);
        deceived = Files.createDirectory(directory.resolve("deceived"));
        hostile.below(
                "/git/",
                exchange -> answer(
                        exchange,
                        200,
                        "application/x-git-upload-pack-advertisement",
                        "001e# service=git-upload-pack\n0000" + packet("ERR " + HOSTILE)));

        String services = """
                version: 1
                http:
                  site.example.org:
                    check: {type: http, expect: {body: fine-and-well}}
                    backends: [{host: 127.0.0.1, port: %d}]
                  told.example.org:
                    check: {type: exec, command: [cat, "%s"]}
                    backends: [{host: 127.0.0.1, port: %d}]
                """.formatted(port, words, port);
        sidecar.watcher("""
                        node: n1
                        peers: {interval: 500ms, list: [{node: n2, url: "http://127.0.0.1:%d"}]}
                        """.formatted(port)).services(services).start();
        Files.writeString(deceived.resolve("services.yaml"), services);
        Files.writeString(
                deceived.resolve("watcher.yaml"),
                "node: n1\nstate_dir: state\napi: {socket: off, listen: \"127.0.0.1:%d\"}\n".formatted(port));
    }

    @AfterAll
    static void stop() {
        sidecar.close();
        hostile.close();
    }

    private static String packet(String text) {
        return "%04x%s".formatted(text.getBytes(StandardCharsets.UTF_8).length + 4, text);
    }

    private static void answer(HttpExchange exchange, int status, String type, String body) throws IOException {
        try (exchange) {
            byte[] bytes = body.getBytes(StandardCharsets.UTF_8);
            exchange.getResponseHeaders().add("Content-Type", type);
            exchange.sendResponseHeaders(status, bytes.length);
            exchange.getResponseBody().write(bytes);
        }
    }

    /** What the sidecar answers, with something more in each text. */
    private static void deceive(HttpExchange exchange) throws IOException {
        if (!exchange.getRequestMethod().equals("GET")) {
            answer(
                    exchange,
                    409,
                    "application/problem+json",
                    twisted(JSON.createObjectNode().put("detail", "no")).toString());
            return;
        }
        String path = exchange.getRequestURI().toString();
        if (path.equals("/") || !sidecar.isAnswering()) {
            // A check, or a peer before there is anything to tell him.
            answer(exchange, 200, "text/plain", HOSTILE);
            return;
        }
        Sidecar.Response real = sidecar.get(path);
        boolean json = real.type() != null && real.type().contains("json");
        answer(
                exchange,
                real.status(),
                "application/json",
                json ? twisted(real.json()).toString() : HOSTILE);
    }

    private static JsonNode twisted(JsonNode node) {
        return switch (node) {
            case ObjectNode object -> {
                object.properties().forEach(field -> field.setValue(twisted(field.getValue())));
                yield object;
            }
            case ArrayNode array -> {
                for (int i = 0; i < array.size(); i++) {
                    array.set(i, twisted(array.get(i)));
                }
                yield array;
            }
            case TextNode text -> TextNode.valueOf(text.asText() + HOSTILE);
            default -> node;
        };
    }

    private static void assertClean(Path configuration, List<String> commands) {
        for (String command : commands) {
            Artefact.Ended ended = Artefact.runIn(configuration, command.split(" "));

            assertThat(ended.out() + ended.err()).as(command).isNotBlank().doesNotContainPattern(HIDDEN);
        }
    }

    @Test
    void whatABackendAndAPeerSayIsShownWithoutIt() {
        assertClean(
                directory,
                List.of(
                        "explain site.example.org",
                        "explain told.example.org --json",
                        "probe site.example.org",
                        "probe told.example.org",
                        "probe told.example.org --json",
                        "status",
                        "status --all",
                        "peers",
                        "events"));
    }

    @Test
    void soIsWhatSomebodyAnswersInTheSidecarsPlace() {
        assertClean(
                deceived,
                List.of(
                        "explain site.example.org",
                        "status",
                        "status --json",
                        "peers",
                        "drains",
                        "drain n1",
                        "failovers",
                        "incidents",
                        "simulate --down n2",
                        "render",
                        "status --live --json"));
    }

    @Test
    void soIsAFilesNameAndWhatAGitServerSays() throws IOException {
        Path named = Files.createDirectory(directory.resolve("named" + HOSTILE.replace("/", "")));
        Files.writeString(named.resolve("services.yaml"), "version: 1\n\"" + "\\e[31m" + "\": x\n");
        Files.writeString(named.resolve("watcher.yaml"), "node: n1\nstate_dir: state\n");
        assertClean(named, List.of("lint", "lint --json", "explain x"));

        Path fetched = Files.createDirectory(directory.resolve("fetched"));
        new Sidecar(fetched)
                .watcher("node: n3\n")
                .write(
                        "distribution.yaml",
                        "method: git\nrepo: \"http://127.0.0.1:%d/git/a.git\"\ninterval: 1s\n"
                                .formatted(hostile.port()));
        // Which ends, since there is nothing to serve.
        assertClean(fetched, List.of("run", "lint"));
    }
}
