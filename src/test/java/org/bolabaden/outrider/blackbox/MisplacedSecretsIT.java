package org.bolabaden.outrider.blackbox;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A secret pasted into the wrong file, line or key: the error names the place and does not show the secret. */
class MisplacedSecretsIT {
    private static final String GOOD =
            "version: 1\nhttp: {a.example.org: {backends: [{host: b.example.org, port: 80}]}}\n";

    @TempDir
    Path directory;

    private final PlantedSecrets secrets = new PlantedSecrets();
    private Sidecar sidecar;

    @AfterEach
    void stop() {
        if (sidecar != null) {
            sidecar.close();
        }
    }

    /** Files with an error each, or with several that are all told at once; {@code %s} is a secret of its own. */
    private static Map<String, String> registries() {
        Map<String, String> files = new LinkedHashMap<>();
        files.put("keys and values", """
                version: 1
                "%s": 1
                password: %s
                defaults: {check: {interval: %s, type: %s}}
                http:
                  "%s/x":
                    backends: [{host: b.example.org, port: 80}]
                  a.example.org:
                    balance: %s
                    check: {type: http, headers: {X-Key: ["%s"], "X Y": "%s"}, expect: {status: "%s"}}
                    backends:
                      - {host: "b %s", port: 80}
                      - {host: b.example.org, port: %s}
                      - {url: "https://me:%s@b.example.org", wrong: 1}
                      - {url: "htp:/%s"}
                      - %s
                tcp: %s
                """);
        files.put("a line without a key", GOOD + "%s\n");
        files.put("an open quote", GOOD + "tcp: \"%s\n");
        files.put("a tab", GOOD + "tcp:\n\t%s: 1\n");
        files.put("a key that is there twice", "version: 1\n%1$s: 1\n%1$s: 2\n");
        files.put("an unknown anchor", GOOD + "tcp: *%s\n");
        files.put("an unknown tag", GOOD + "tcp: !%s {}\n");
        files.put("a file of secrets as an include", "version: 1\ninclude: [\"secrets.env\"]\n");
        files.put("a directory of secrets as an include", "version: 1\ninclude: [\"secrets/*\"]\n");
        files.put("an include that is none", "version: 1\ninclude: [\"%s.yaml\", \"../%s\"]\n");
        return files;
    }

    private static Map<String, String> settings() {
        Map<String, String> files = new LinkedHashMap<>();
        files.put("keys and values of watcher.yaml", """
                "%s": 1
                node: "%s !"
                api: {listen: "%s", token_file: "%s", password: %s}
                notify:
                  - {webhook: {url: "http://me:%s@127.0.0.1/x", wrong: 1}}
                  - {slack: {url: "htp:/%s"}}
                  - {discord: {url: ["%s"]}}
                  - {email: %s}
                otlp: {endpoint: "http://me:%s@127.0.0.1:4318"}
                peers: {list: [{node: a, url: "http://me:%s@127.0.0.1"}], token: %s}
                dns: {provider: %s, names: [a.example.org]}
                templates: [{input: "builtin:%s", output: x}]
                """);
        files.put("a line without a key in watcher.yaml", "node: n1\n%s\n");
        return files;
    }

    /** Each with its own. */
    private String planted(String name, String text) {
        String filled = text.replace("%1$s", secrets.plant(name));
        for (int number = 1; filled.contains("%s"); number++) {
            filled = filled.replaceFirst("%s", secrets.plant(name + ", " + number + "."));
        }
        return filled;
    }

    private Path configuration(String name) throws IOException {
        Path own = Files.createDirectories(directory.resolve(name.replaceAll("[^a-z]+", "-")));
        Files.createDirectories(own.resolve("secrets"));
        Files.writeString(own.resolve("services.yaml"), GOOD);
        Files.writeString(own.resolve("watcher.yaml"), "state_dir: state\n");
        PlantedSecrets.file(own.resolve("secrets.env"), "CF_API_TOKEN=" + secrets.plant("secrets.env") + "\n");
        PlantedSecrets.file(own.resolve("secrets/redis"), secrets.plant("secrets/redis") + "\n");
        return own;
    }

    @Test
    void lintTellsThePlaceOfEachErrorWithoutTheSecret() throws IOException {
        Map<String, Path> wrong = new LinkedHashMap<>();
        // It reads them as the sidecar does, to which each of them is given below.
        for (String name : List.of("keys and values", "a file of secrets as an include")) {
            Path own = configuration(name);
            Files.writeString(
                    own.resolve("services.yaml"), planted(name, registries().get(name)));
            wrong.put(name, own);
        }
        for (Map.Entry<String, String> file : settings().entrySet()) {
            Path own = configuration(file.getKey());
            Files.writeString(own.resolve("watcher.yaml"), planted(file.getKey(), file.getValue()));
            wrong.put(file.getKey(), own);
        }
        Path repository = configuration("repository");
        Files.writeString(
                repository.resolve("distribution.yaml"),
                planted(
                        "repository",
                        "method: git\nrepo: \"https://me:%s@git.example.org/a.git\"\n\"%s\": 1\nbranch: \"%s !\"\n"));
        wrong.put("repository", repository);
        Map<String, String> said = new ConcurrentSkipListMap<>();
        wrong.entrySet().parallelStream().forEach(one -> {
            Artefact.Ended ended = Artefact.runIn(one.getValue(), "lint");
            assertThat(ended.exit()).as(one.getKey()).isEqualTo(2);
            assertThat(ended.err() + ended.out()).as(one.getKey()).containsPattern("\\.(yaml|env):[0-9]+:");
            said.put(one.getKey(), ended.out() + ended.err());
        });

        assertThat(secrets.foundIn(said)).isEmpty();
        // The search is in the messages: what is no secret is quoted, and found.
        PlantedSecrets harmless = new PlantedSecrets();
        Path named = Files.createDirectory(directory.resolve(harmless.plant("directory")));
        Files.writeString(named.resolve("services.yaml"), "version: 2\n");
        assertThat(harmless.foundIn(Map.of("lint", Artefact.runIn(named, "lint").err())))
                .containsExactly("directory in lint");
    }

    @Test
    void aSidecarThatIsGivenThemGoesOnAndSaysNoSecretEither() throws IOException {
        Path own = configuration("running");
        sidecar = new Sidecar(own);
        sidecar.write("watcher.yaml", "state_dir: state\napi: {listen: \"127.0.0.1:%d\"}\n".formatted(sidecar.port()))
                .start();
        Map<String, String> said = new LinkedHashMap<>();
        int rejected = 0;
        for (Map.Entry<String, String> file : registries().entrySet()) {
            sidecar.services(planted(file.getKey(), file.getValue()));
            int before = rejected;
            sidecar.awaitEvent("registry_rejected", event -> count() > before);
            rejected = count();
            said.put(
                    "status after " + file.getKey(),
                    sidecar.get("/api/v1/status").body());
            said.put(
                    "registry after " + file.getKey(),
                    sidecar.get("/api/v1/registry").body());
        }
        said.put("events", sidecar.events().toString());
        said.put("standard error", sidecar.errors().toString());

        assertThat(sidecar.backend("b.example.org:80").path("backend").asText()).isEqualTo("b.example.org:80");
        assertThat(secrets.foundIn(said)).isEmpty();
    }

    private int count() {
        return (int) sidecar.events().stream()
                .filter(event -> event.path("event").asText().equals("registry_rejected"))
                .count();
    }
}
