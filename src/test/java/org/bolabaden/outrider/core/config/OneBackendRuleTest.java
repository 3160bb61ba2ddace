package org.bolabaden.outrider.core.config;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.bolabaden.outrider.core.config.load.ConfigurationDirectory;
import org.bolabaden.outrider.core.config.values.ServiceName;
import org.bolabaden.outrider.core.config.yaml.ConfigurationException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Which listed services use one of their backends. */
class OneBackendRuleTest {
    private static final String RENDERED =
            "templates: [{input: 'builtin:haproxy-tcp', output: /etc/haproxy/haproxy.cfg}]";
    private static final String TWO = "backends: [a:7000, b:7000]";

    @TempDir
    Path directory;

    private Registry load(String watcher, String keys) throws IOException, ConfigurationException {
        Files.writeString(directory.resolve("watcher.yaml"), "node: b\n" + watcher);
        Files.writeString(directory.resolve("services.yaml"), "tcp: {db: {port: 5000, %s}}".formatted(keys));
        ConfigurationDirectory files = new ConfigurationDirectory(directory, Map.of());
        return files.registry(files.settings());
    }

    private static Optional<String> chosen(Registry registry) {
        return registry.service(new ServiceName("db"))
                .flatMap(Service::firstListed)
                .map(method -> method.first().endpoint().toString());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "send_proxy: v2, ",
                "max_sessions: 5, ",
                "check: {type: redis, role: primary}, ",
                "check: {type: http, path: /health}, "
            })
    void theFirstBackendIsChosenEvenOnTheNodeOfTheSecond(String keys) throws Exception {
        assertThat(chosen(load(RENDERED, keys + TWO))).contains("a:7000");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "balance: roundrobin",
                "balance: leastconn",
                "primary: b",
                "primary: role",
                "standbys: true",
                "check: {type: redis, role: replica}",
                "check: {type: http, port: 8008, path: /primary}"
            })
    void aKeyThatSaysHowTheBackendsAreUsedWins(String key) throws Exception {
        assertThat(chosen(load(RENDERED, key + ", " + TWO))).isEmpty();
    }

    @Test
    void aBackendWithoutWeightDoesNotCount() throws Exception {
        String idle = "backends: [{host: a, port: 7000, weight: 0}, b:7000%s]";

        assertThat(chosen(load(RENDERED, idle.formatted("")))).isEmpty();
        assertThat(chosen(load(RENDERED, idle.formatted(", b:7001")))).contains("b:7000");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "templates: [{input: 'builtin:traefik-http', output: /etc/traefik/dynamic/a.yaml}]",
                "templates: [{input: list.tmpl, output: /srv/list.txt}]"
            })
    void aHandWrittenHaproxyKeepsItsPool(String templates) throws Exception {
        assertThat(chosen(load("haproxy: {socket: /run/haproxy/admin.sock}\n" + templates, TWO)))
                .isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"send_proxy: v2", "sni: [db.example.org]", "check: {type: http}", "check: {type: grpc}"})
    void serversThatSpeakAnotherProtocolAreNotAskedForARole(String key) throws Exception {
        Service service =
                load(RENDERED, key + ", " + TWO).service(new ServiceName("db")).orElseThrow();

        assertThat(service.firstListed().orElseThrow().asking()).isEmpty();
    }
}
