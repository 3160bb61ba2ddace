package org.bolabaden.outrider.deployment;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;

/** What holds of every service of compose.yaml. */
@Tag("slow")
class ComposeTest {
    private static final Pattern PINNED = Pattern.compile("[a-z0-9./-]+:v?[0-9]+[.][0-9]+[.][0-9]+(-[a-z0-9]+)?");

    @TempDir
    Path directory;

    private final Map<?, ?> file = (Map<?, ?>)
            new Load(LoadSettings.builder().setAllowDuplicateKeys(false).build())
                    .loadFromString(Deployment.text(Deployment.of("compose.yaml")));
    private final Map<String, Map<String, Object>> services = services();

    /** With what each takes over by {@code <<}. */
    private Map<String, Map<String, Object>> services() {
        Map<String, Map<String, Object>> all = new TreeMap<>();
        ((Map<?, ?>) file.get("services")).forEach((name, service) -> {
            Map<String, Object> merged = new TreeMap<>();
            Map<?, ?> own = (Map<?, ?>) service;
            if (own.get("<<") instanceof Map<?, ?> inherited) {
                inherited.forEach((key, value) -> merged.put((String) key, value));
            }
            own.forEach((key, value) -> merged.put((String) key, value));
            all.put((String) name, merged);
        });
        return all;
    }

    @Test
    void theProfilesHaveTheirServices() {
        assertThat(of("edge")).containsExactlyInAnyOrder("traefik", "haproxy", "outrider");
        assertThat(of("discovery")).containsExactly("docker-filter");
        assertThat(of("redis")).containsExactlyInAnyOrder("redis", "sentinel");
        assertThat(of("observability"))
                .containsExactlyInAnyOrder("prometheus", "loki", "alloy", "alloy-filter", "grafana");
        assertThat(of("loki-gate")).containsExactly("loki-gate");
        assertThat(of("logs")).containsExactly("alloy", "alloy-filter");
        services.forEach((name, service) ->
                assertThat((List<?>) service.get("profiles")).hasSize(name.startsWith("alloy") ? 2 : 1));
    }

    private Set<String> of(String profile) {
        Set<String> names = new TreeSet<>();
        services.forEach((name, service) -> {
            if (((List<?>) service.get("profiles")).contains(profile)) {
                names.add(name);
            }
        });
        return names;
    }

    @Test
    void eachIsPinnedLookedAfterAndRotated() {
        services.forEach((name, service) -> {
            assertThat((String) service.get("image")).as(name).matches(PINNED);
            Map<?, ?> health = (Map<?, ?>) service.get("healthcheck");
            assertThat(health).as(name).isNotNull();
            assertThat((List<?>) health.get("test")).as(name).hasSizeGreaterThan(1);
            Map<?, ?> logging = (Map<?, ?>) service.get("logging");
            assertThat((Map<?, ?>) logging.get("options")).as(name).hasSize(2);
            assertThat(service.get("restart")).as(name).isEqualTo("always");
        });
    }

    @Test
    void eachHasNoRightThatItDoesNotNeed() {
        services.forEach((name, service) -> {
            assertThat((List<?>) service.get("cap_drop")).as(name).isEqualTo(List.of("ALL"));
            assertThat((List<?>) service.get("security_opt"))
                    .as(name)
                    .isEqualTo(List.of("no-new-privileges:true", "label=disable"));
            assertThat(service).as(name).doesNotContainKeys("privileged", "ports", "pid", "devices");
            if (service.get("volumes").toString().contains("/var/run/docker.sock")) {
                assertThat(name).endsWith("-filter");
                assertThat(service).containsEntry("network_mode", "none");
            }
        });
    }

    @Test
    void eachMountIsADirectoryThatBootstrapMakes() {
        Bootstrapped node = Bootstrapped.in(directory);

        services.forEach((name, service) -> ((List<?>) service.get("volumes")).forEach(volume -> {
            Map<?, ?> mount = (Map<?, ?>) volume;
            if (mount.get("type").equals("tmpfs")) {
                return;
            }
            assertThat(mount.get("type")).isEqualTo("bind");
            String source = (String) mount.get("source");
            // Docker's socket is the only mounted file. The filter ends when that file is replaced.
            if (!source.equals("/var/run/docker.sock")) {
                assertThat(here(node, source)).as(name + ": " + source).isDirectory();
                assertThat((Map<?, ?>) mount.get("bind")).isEqualTo(Map.of("create_host_path", false));
            }
        }));
    }

    @Test
    void eachSecretIsAFileThatBootstrapMakes() {
        Bootstrapped node = Bootstrapped.in(directory);
        Map<?, ?> secrets = (Map<?, ?>) file.get("secrets");

        secrets.forEach((name, secret) -> assertThat(here(node, (String) ((Map<?, ?>) secret).get("file")))
                .as(name.toString())
                .isRegularFile());
        services.forEach((name, service) -> assertThat(
                        secrets.keySet().containsAll((List<?>) service.getOrDefault("secrets", List.of())))
                .as(name)
                .isTrue());
    }

    private static Path here(Bootstrapped node, String source) {
        return Path.of(source.replaceFirst(
                        "^\\$\\{BOLABADEN_ETC:-[^}]*}", node.etc().toString())
                .replaceFirst("^\\$\\{BOLABADEN_STATE:-[^}]*}", node.state().toString()));
    }

    @Test
    void theSidecarAloneNamesTheReleaseLinesOfThePins() {
        String files = Deployment.text(Deployment.of("sidecar/compose.yaml"))
                + Deployment.text(Deployment.of("sidecar/example.yaml"));

        assertThat(List.of("haproxy", "redis", "prometheus"))
                .allSatisfy(name -> assertThat(files)
                        .contains("image: "
                                + releaseLine((String) services.get(name).get("image")) + "\n"));
    }

    private static String releaseLine(String pin) {
        return Bootstrapped.script(
                        List.of("bash", "-c", ". helm-free-deploy/lib/pulls.sh; release_line $0", pin), Map.of())
                .said()
                .strip();
    }

    @Test
    void whatChecksHaproxysFilesIsOfHaproxysVersion() {
        String beside = (String) services.get("haproxy").get("image");
        String dockerfile = Deployment.text(Path.of("src/main/docker/Dockerfile.edge"));
        Map<?, ?> build = (Map<?, ?>) services.get("outrider").get("build");

        assertThat(beside).endsWith(":" + ((Map<?, ?>) build.get("args")).get("HAPROXY"));
        assertThat(dockerfile).contains("\nARG HAPROXY=" + beside.substring(beside.lastIndexOf(':') + 1) + "\n");
        assertThat(Files.exists(Deployment.of((String) build.get("context")).resolve((String) build.get("dockerfile"))))
                .isTrue();
    }

    @Test
    void everyVariableIsInTheExample() {
        String example = Deployment.text(Deployment.of("node.env.example"));

        Pattern.compile("(?<!\\$)\\$\\{([A-Z_]+)")
                .matcher(Deployment.text(Deployment.of("compose.yaml")))
                .results()
                .map(variable -> variable.group(1))
                .forEach(variable -> assertThat(example).containsPattern("\n#?" + variable + "="));
    }

    /**
     * Alloy's image gives /var/lib/alloy to user 473 with mode 770, and root without capabilities is a stranger there.
     */
    @Test
    void alloyKeepsItsDataInAMountThatItCanReachAndReportsToNobody() {
        Map<String, Object> alloy = services.get("alloy");
        List<String> command =
                ((List<?>) alloy.get("command")).stream().map(String::valueOf).toList();
        String storage = command.stream()
                .filter(word -> word.startsWith("--storage.path="))
                .map(word -> word.substring("--storage.path=".length()))
                .findFirst()
                .orElseThrow();

        assertThat(storage).doesNotStartWith("/var/lib/alloy");
        assertThat((List<?>) alloy.get("volumes"))
                .anyMatch(volume -> volume instanceof Map<?, ?> mount
                        && storage.equals(mount.get("target"))
                        && !mount.containsKey("read_only"));
        assertThat(command).contains("--disable-reporting");
    }

    @Test
    void prometheusAlloyAndGrafanaListenOnTheLoopback() {
        assertThat(services.get("prometheus").get("command")).asString().contains("--web.listen-address=127.0.0.1:");
        assertThat(services.get("alloy").get("command")).asString().contains("--server.http.listen-addr=127.0.0.1:");
        assertThat(services.get("grafana").get("environment")).asString().contains("GF_SERVER_HTTP_ADDR=127.0.0.1");
    }

    @ParameterizedTest
    @CsvSource({
        "10.8.0.1, http://10.8.0.1:3100/loki/api/v1/push, 10.8.0.1, true",
        "fd00::1, http://[fd00::1]:3100/loki/api/v1/push, [fd00::1], true",
        "10.8.0.1, http://10.8.0.12:3100/loki/api/v1/push, 10.8.0.1, false",
        "10.8.0.1, '', 10.8.0.1, false"
    })
    void lokiStaysOnTheLoopbackAndOnlyTheFleetsOwnGetsAGateAndTheToken(
            String address, String url, String host, boolean gated) {
        Bootstrapped node = Bootstrapped.in(
                directory, Map.of("NODE_ADDRESS", address, "NODES", "node1.example.org=" + address, "LOKI_URL", url));
        Map<?, ?> loki = (Map<?, ?>) Deployment.yaml(node.etc().resolve("loki/loki.yaml"));

        assertThat(((Map<?, ?>) loki.get("server")).get("http_listen_address")).isEqualTo("127.0.0.1");
        assertThat(node.etc().resolve("loki/haproxy.cfg")).content().contains("bind " + host + ":3100\n");
        assertThat(Deployment.text(node.etc().resolve(".env")).contains(",loki-gate\n"))
                .isEqualTo(gated);
        Map<String, Object> endpoint = AlloyFile.read(node.etc().resolve("alloy/outrider.alloy"), Map.of())
                .blocks()
                .getLast()
                .blocks()
                .getFirst()
                .attributes();
        assertThat(endpoint.get("bearer_token_file")).isEqualTo(gated ? "/etc/alloy/logs_token" : null);
    }

    @Test
    void lokiCanWriteTheTemporaryFilesOfItsRetention() {
        assertThat(services.get("loki").get("tmpfs")).asString().contains("/tmp:mode=1777");
    }
}
