package org.bolabaden.outrider.blackbox;

import static org.awaitility.Awaitility.await;
import static org.bolabaden.outrider.blackbox.Sidecar.TIMEOUT;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * A sidecar with a secret of its own in every place that takes one. All are in use and most of them in vain, and every
 * server that is sent one says it back: what gets out does so by what went wrong.
 */
final class SecretsEverywhere implements AutoCloseable {
    static final String API_TOKEN = "api-token";

    final PlantedSecrets secrets = new PlantedSecrets();
    /** Harmless, and shown in many places: where none of them is found, the search was in nothing. */
    final PlantedSecrets controls = new PlantedSecrets();

    final EchoingServer server;
    final RepeatingRedis redis;
    final Sidecar sidecar;
    final String service = controls.plant("service") + ".example.org";

    private final Path directory;
    private final Process certified;
    private final int nowhere = Sidecar.freePort();
    private final int tls = Sidecar.freePort();

    SecretsEverywhere(Path parent) throws IOException {
        directory = Files.createDirectory(parent.resolve(controls.plant("directory")));
        server = new EchoingServer(secrets.plant("body of a server"));
        redis = new RepeatingRedis();
        certified = certified();
        files();
        sidecar = new Sidecar(directory);
        sidecar.write("watcher.yaml", watcher())
                .services(services(""))
                .environment("CF_API_TOKEN", secrets.plant("environment"))
                .start();
        awaitAllErrors();
    }

    Path directory() {
        return directory;
    }

    /** Serves with a certificate that is over, and has a secret for its name. */
    private Process certified() throws IOException {
        Pki pki = new Pki(directory.resolve("pki"));
        Pki.Issued issued = pki.expired(secrets.plant("name of a certificate"));
        return new ProcessBuilder(
                        "openssl",
                        "s_server",
                        "-accept",
                        "127.0.0.1:" + tls,
                        "-cert",
                        issued.certificate().toString(),
                        "-key",
                        issued.key().toString(),
                        "-www")
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .start();
    }

    private void files() throws IOException {
        for (String name : List.of(
                API_TOKEN,
                "peer-token",
                "hook-token",
                "hook-signature",
                "ntfy-token",
                "mail-password",
                "dns-token",
                "redis-password",
                "sentinel-password")) {
            secrets.file(directory, name, "");
        }
        secrets.file(directory, "otlp-headers", "Authorization: Bearer ");
        secrets.file(directory, "secrets.env", "CF_API_TOKEN=");
        secrets.file(directory, "slack-url", "http://127.0.0.1:" + server.port() + "/services/");
        secrets.file(directory, "discord-url", "not a url ");
        // Others may write it, so that it is refused.
        secrets.file(directory, "open-token", "");
        Files.setPosixFilePermissions(
                directory.resolve("open-token"), java.nio.file.attribute.PosixFilePermissions.fromString("rw-rw-rw-"));
        Files.writeString(directory.resolve("good.qute"), "# " + controls.plant("output") + "\n");
        Files.writeString(
                directory.resolve("wrong.qute"), "password " + secrets.plant("template") + " {nobody.knows.this}\n");
        Files.writeString(directory.resolve("refused.qute"), "auth me:" + secrets.plant("refused output") + "\n");
        Files.writeString(directory.resolve("unread.qute"), "token=" + secrets.plant("output not reloaded") + "\n");
        // As proxies do, which repeat the line that they do not understand.
        Files.writeString(directory.resolve("complain"), "echo \"line 1: unknown: $(cat \"$1\")\"; exit 1\n");
        Files.writeString(
                directory.resolve("environment"), "env >> " + directory.resolve("environment.txt") + "; exit 1\n");
    }

    private String watcher() {
        return """
                node: %1$s
                state_dir: state
                api: {listen: "127.0.0.1:%2$d", token_file: api-token}
                public: false
                peers:
                  interval: 500ms
                  token_file: peer-token
                  list: [{node: n2, url: "http://127.0.0.1:%3$d"}, {node: n3, url: "http://127.0.0.1:%4$d"}]
                otlp: {endpoint: "http://127.0.0.1:%3$d", interval: 1s, headers_file: otlp-headers}
                health_checks: {interval: 500ms}
                templates:
                  - {input: good.qute, output: good.txt}
                  - {input: wrong.qute, output: wrong.txt}
                  - {input: refused.qute, output: refused.txt, validate: [sh, "%5$s/complain", "{}"]}
                  - {input: unread.qute, output: unread.txt, reload: [sh, "%5$s/complain", "%5$s/unread.txt"]}
                dns:
                  provider: cloudflare
                  names: [site.example.org]
                  token_file: dns-token
                  zone: example.org
                  api_url: "http://127.0.0.1:%3$d/dns"
                  address: {static: [198.51.100.7]}
                notify:
                  - {name: good, webhook: {url: "http://127.0.0.1:%3$d/ok/%6$s", token_file: hook-token, signature_file: hook-signature}, min_level: info, group_for: 0s}
                  - {name: bad, webhook: {url: "http://127.0.0.1:%3$d/no/%7$s?key=%8$s"}, group_for: 0s}
                  - {name: moved, webhook: {url: "http://127.0.0.1:%3$d/redirect", token_file: hook-token}, group_for: 0s}
                  - {name: open, webhook: {url: "http://127.0.0.1:%3$d/open", token_file: open-token}, group_for: 0s}
                  - {name: gone, ntfy: {url: "http://127.0.0.1:%4$d/%9$s", token_file: ntfy-token}, alert_after: 0s, group_for: 0s}
                  - {slack: {url_file: slack-url}, events: [backend_down], alert_after: 0s, group_for: 0s}
                  - {discord: {url_file: discord-url}, alert_after: 0s, group_for: 0s}
                  - {email: {server: "127.0.0.1:%4$d", tls: none, user: me, password_file: mail-password, from: a@example.org, to: [b@example.org]}, alert_after: 0s, group_for: 0s}
                """.formatted(
                        controls.plant("node"),
                        sidecar.port(),
                        server.port(),
                        nowhere,
                        directory,
                        secrets.plant("webhook url"),
                        secrets.plant("failing webhook's path"),
                        secrets.plant("failing webhook's query"),
                        secrets.plant("ntfy topic"));
    }

    /** The registry, with more lines under {@code tcp}. */
    String services(String more) {
        return """
                version: 1
                http:
                  %1$s:
                    check: {type: http, path: "/check?key=%2$s", headers: {Authorization: "Bearer %3$s", X-Key: "%4$s"}}
                    backends: [{host: 127.0.0.1, port: %5$d}, {host: 127.0.0.1, port: %6$d}]
                  moved.example.org:
                    check: {type: http, path: /redirect, follow_redirects: true}
                    backends: [{host: 127.0.0.1, port: %5$d}]
                  commanded.example.org:
                    check: {type: exec, command: [sh, "%7$s/environment"]}
                    backends: [{host: 127.0.0.1, port: %6$d}]
                  complaining.example.org:
                    check: {type: exec, command: [sh, "%7$s/complain", "%7$s/redis-password"]}
                    backends: [{host: 127.0.0.1, port: %6$d}]
                  certified.example.org:
                    check: {type: tls}
                    backends: [{host: 127.0.0.1, port: %8$d}]
                tcp:
                  cache:
                    port: 6379
                    check: {type: redis, password_file: redis-password}
                    sentinel: {master: cache, sentinels: ["127.0.0.1:%9$d"], password-file: redis-password, sentinel-password-file: sentinel-password}
                    backends: [{host: 127.0.0.1, port: %9$d}]
                %10$s
                """.formatted(
                        service,
                        secrets.plant("query of a check"),
                        secrets.plant("header of a check"),
                        secrets.plant("other header of a check"),
                        server.port(),
                        nowhere,
                        directory,
                        tls,
                        redis.port(),
                        more);
    }

    private void awaitAllErrors() {
        for (String name : List.of(
                "sentinel_lost",
                "dns_failed",
                "peer_down",
                "output_rejected",
                "reload_failed",
                "notification_failed")) {
            sidecar.awaitEvent(name, event -> true);
        }
        for (String down : List.of(service, "moved", "commanded", "complaining", "certified")) {
            sidecar.awaitEvent(
                    "backend_down", event -> event.path("service").asText().startsWith(down));
        }
        for (String receiver : List.of("bad", "moved", "open", "gone", "slack", "discord", "email")) {
            sidecar.awaitEvent(
                    "notification_failed",
                    event -> event.path("backend").asText().equals(receiver));
        }
        await().atMost(TIMEOUT)
                .until(() -> server.requests()
                        .keySet()
                        .containsAll(List.of("/v1", "/dns", "/api", "/ok", "/no", "/check", "/redirect")));
    }

    @Override
    public void close() throws IOException {
        sidecar.close();
        certified.destroy();
        redis.close();
        server.close();
    }
}
