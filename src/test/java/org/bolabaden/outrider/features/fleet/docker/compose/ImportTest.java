package org.bolabaden.outrider.features.fleet.docker.compose;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.bolabaden.outrider.cli.importing.ServiceImporter;
import org.bolabaden.outrider.cli.importing.draft.ImportedRegistryWriter;
import org.bolabaden.outrider.cli.importing.traefik.RunningTraefikConfig;
import org.bolabaden.outrider.core.config.load.ConfigurationDirectory;
import org.bolabaden.outrider.core.config.yaml.ConfigurationException;
import org.bolabaden.outrider.core.config.yaml.SourceFile;
import org.bolabaden.outrider.features.fleet.docker.Container;
import org.bolabaden.outrider.features.fleet.docker.ContainerListParser;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@code outrider import}: from Compose files, and from what Docker lists, to a services.yaml. */
class ImportTest {
    private static final String SHOP = """
            services:
              shop:
                image: shop:1
                ports: ["8080:80"]
                labels: ["traefik.http.routers.shop.rule=Host(`shop.example.org`)"]
            """;

    @TempDir
    Path directory;

    private static SourceFile file(String name, String text) {
        return SourceFile.of(Path.of(name), text.getBytes(StandardCharsets.UTF_8));
    }

    private static String written(List<Container> containers, org.bolabaden.outrider.core.config.Registry existing) {
        return ImportedRegistryWriter.of(
                new ServiceImporter("node1", RunningTraefikConfig.NONE).ofContainers(containers), existing);
    }

    private static List<Container> containers(Map<String, String> environment, SourceFile... files)
            throws ConfigurationException {
        return ComposeProject.read(List.of(files), environment, ComposeConfigRunner.NONE).stream()
                .flatMap(project -> project.containers().stream())
                .toList();
    }

    /** What is printed for these files, which has no error. */
    private String imported(SourceFile... files) throws Exception {
        String text = written(
                containers(Map.of("DOMAIN", "example.org"), files), org.bolabaden.outrider.core.config.Registry.EMPTY);
        Path file = Files.writeString(directory.resolve("services.yaml"), text);
        assertThat(ConfigurationDirectory.ofFile(file, Map.of()).lint())
                .as(text)
                .isEmpty();
        return text;
    }

    @Test
    void aNameThatIsANumberStaysAName() throws Exception {
        assertThat(imported(file("compose.yaml", "services: {'8080': {image: x, ports: ['9000:80']}}")))
                .contains("\"8080\":");
    }

    @Test
    void hostNamesAndPortsBecomeServicesAndAllElseIsLeftOutWithTheReason() throws Exception {
        String text = imported(file("home/compose.yaml", """
                x-common: &common {restart: always}
                services:
                  traefik: {image: "traefik:v3.6", ports: ["80:80", "443:443"]}
                  shop:
                    <<: *common
                    image: registry.example.org:5000/shop:1
                    command: |
                      serve
                      --all
                    ports: ["10.8.0.1:8080:3000"]
                    labels:
                      traefik.enable: true
                      traefik.http.routers.shop.rule: Host(`shop.${DOMAIN}`) || Host(`www.shop.${DOMAIN}`)
                      traefik.http.routers.shop.middlewares: auth@file
                      traefik.http.services.shop.loadbalancer.server.port: 3000
                  wiki:
                    labels: ["traefik.http.routers.wiki.rule=Host(`wiki.example.org`)", "traefik.http.services.w.loadbalancer.server.port=80"]
                  secret:
                    ports: [{target: 80, published: "8081"}]
                    labels:
                      - traefik.http.routers.s.rule=Host(`secret.example.org`)
                      - traefik.http.routers.s.middlewares=login
                      - traefik.http.middlewares.login.digestauth.users=me:x
                  api:
                    ports: [8082:80]
                    labels: ["traefik.http.routers.api.rule=Host(`shop.example.org`) && Method(`POST`)"]
                  other:
                    ports: [8083:80]
                    labels: ["traefik.http.routers.o.rule=Host(`o.${ELSEWHERE}`)"]
                  postgres: {ports: ["5432:5432"]}
                  admin: {ports: ["127.0.0.1:9000:9000"]}
                  db: {image: mysql}
                """));

        assertThat(text.lines().map(line -> line.replaceFirst(" +#.*", "")))
                .containsSubsequence(
                        "version: 1",
                        "http:",
                        "  secret.example.org:",
                        "    allow: [\"0.0.0.0/32\"]",
                        "  shop.example.org:",
                        "    aliases: [www.shop.example.org]",
                        "    middlewares: [auth@file]",
                        "    backends: [\"node1:8080\"]",
                        "tcp:",
                        "  postgres:",
                        "    port: 15432",
                        "    backends: [\"node1:5432\"]");
        assertThat(text.replaceAll("yaml:[0-9]+", "yaml"))
                .contains(
                        "- traefik (compose.yaml): this container is a reverse proxy, not a backend",
                        "- wiki (compose.yaml): container port 80 is not published",
                        "could not be imported: the middleware login (digestauth)",
                        "- api (compose.yaml): its rule cannot be imported: it matches on method",
                        "- other (compose.yaml): ${ELSEWHERE} is not set here",
                        "- admin (compose.yaml): its port 9000 is published only on loopback",
                        "- db (compose.yaml): it publishes no port and has no host name")
                .doesNotContain("me:x", "8082", "8083");
    }

    @Test
    void whatDockerComposeConfigPrintsIsRead() throws Exception {
        String text = imported(file("config.json", """
                {"name": "web", "services": {"shop": {"image": "shop", "network_mode": "bridge",
                  "labels": {"traefik.http.routers.shop.rule": "Host(`shop.example.org`)"},
                  "ports": [{"mode": "ingress", "target": 80, "published": "8080", "protocol": "tcp"}]}}}
                """));

        assertThat(text).contains("shop.example.org:", "[\"node1:8080\"]");
    }

    @Test
    void filesOfADirectoryAreOneProjectAndThoseOfAnotherAreNot() throws Exception {
        String text = imported(
                file("a/compose.yaml", SHOP),
                file("a/compose.override.yaml", "services: {shop: {labels: [traefik.enable=false]}}"),
                file("b/compose.yaml", SHOP.replace("shop.example", "b.example").replace("8080", "8081")));

        assertThat(text).contains("b.example.org:", "tcp:\n  shop:", "[\"node1:8080\"]", "[\"node1:8081\"]");
    }

    @Test
    void ofAServicesYamlThatIsThereOnlyWhatItLacksIsPrinted() throws Exception {
        Files.writeString(directory.resolve("services.yaml"), """
                version: 1
                http: {shop.example.org: {backends: ["node2:8080"]}}
                """);
        ConfigurationDirectory there = new ConfigurationDirectory(directory, Map.of());

        String text = written(
                containers(Map.of(), file("compose.yaml", SHOP + "  redis: {ports: ['6379:6379']}")),
                there.registry(there.settings()));

        assertThat(text)
                .startsWith("# To be added to services.yaml")
                .doesNotContain("version:", "http:")
                .contains(
                        "  redis:", "shop.example.org is already in services.yaml; add \"node1:8080\" to its backends");
    }

    @Test
    void whatDockerListsIsReadTheSameWay() throws IOException {
        String text = written(
                ContainerListParser.read(new ObjectMapper().readTree("""
                        [{"Id": "ab", "Names": ["/web-shop-1"], "Image": "shop@sha256:00", "Ports": [
                            {"IP": "0.0.0.0", "PrivatePort": 80, "PublicPort": 8080, "Type": "tcp"},
                            {"IP": "::", "PrivatePort": 80, "PublicPort": 8080, "Type": "tcp"}],
                          "Labels": {"com.docker.compose.service": "shop",
                            "traefik.http.routers.shop.rule": "Host(`shop.example.org`)"}},
                         {"Names": ["/evil"], "Labels": {"traefik.http.routers.x.rule": "Host(`x.org`)\\nhttp: {}"},
                          "Ports": [{"PrivatePort": 80}]},
                         {"unknown": [1]}]
                        """)),
                org.bolabaden.outrider.core.config.Registry.EMPTY);

        assertThat(text)
                .contains(
                        "shop (web-shop-1)",
                        "[\"node1:8080\"]",
                        "- evil (evil): its rule cannot be imported: expected");
        assertThat(text.lines().filter(line -> line.startsWith("http:"))).hasSize(1);
    }

    @Test
    void whatTraefikAloneKnowsIsTakenFromIt() throws IOException {
        Map<String, String> responses = Map.of("http/routers", """
                [{"name": "shop-web@docker", "provider": "docker", "rule": "Host(`shop.example.org`)"},
                 {"name": "whoami@file", "provider": "file", "rule": "Host(`whoami.example.org`)", "service": "both"}]
                """, "http/services", """
                [{"name": "both@file", "failover": {"service": "here", "fallback": "all@file"}},
                 {"name": "here@file", "loadBalancer": {"servers": [{"url": "http://whoami:80"}]}},
                 {"name": "all@file", "loadBalancer": {"servers": [{"url": "https://whoami.node2.example.org"},
                    {"url": "http://10.8.0.3:8080/"}]}}]
                """);
        RunningTraefikConfig routers = RunningTraefikConfig.read(path -> {
            List<com.fasterxml.jackson.databind.JsonNode> list = new java.util.ArrayList<>();
            new ObjectMapper().readTree(responses.getOrDefault(path, "[]")).forEach(list::add);
            return list;
        });
        Container shop = new Container(
                "shop",
                "web-shop-1",
                "shop",
                Map.of("com.docker.compose.service", "shop", "com.docker.compose.project", "web"),
                List.of(new Container.Port(80, 8080, "", false)),
                false,
                java.util.Optional.empty());

        String text = ImportedRegistryWriter.of(
                new ServiceImporter("node1", routers).ofContainers(List.of(shop)),
                org.bolabaden.outrider.core.config.Registry.EMPTY);

        assertThat(text)
                .contains(
                        "shop.example.org:",
                        "[\"node1:8080\"]",
                        "[\"https://whoami.node2.example.org\", \"10.8.0.3:8080\"]",
                        "http://whoami:80 is a name or address that other nodes cannot reach");
    }

    @ParameterizedTest
    @CsvSource({
        "8080:80, 80 8080",
        "80, 80 0",
        "9000-9001:80-81, 80 9000 81 9001",
        "'127.0.0.1::80', 80 0",
        "'[::1]:8080:80/udp', 80 8080",
    })
    void portsInShort(String written, String expected) {
        assertThat(PortSyntaxParser.read(written).stream().flatMap(port -> Stream.of(port.inside(), port.published())))
                .containsExactlyElementsOf(
                        Stream.of(expected.split(" ")).map(Integer::valueOf).toList());
    }

    @ParameterizedTest
    @CsvSource({
        "$A/${A}, a/a",
        "${B:-x}${B-y}, x",
        "${C:-${A}}, a",
        "${A:+yes}${C:+no}, yes",
        "${A:-${C}}, a",
        "$$A ${C}, $A ${C}",
        "${C?what is it}, ${C?what is it}",
    })
    void variablesAsComposeFillsThemIn(String written, String expected) {
        assertThat(new VariableInterpolator(Map.of("A", "a", "B", "")).fill(written))
                .isEqualTo(expected);
    }

    @Test
    void variablesComeFromTheFileBesideToo() throws Exception {
        Files.writeString(directory.resolve(".env"), "\uFEFFB=z # end\n# ours\nexport A=\"x y\"\nC='q'\nA=later\n");

        assertThat(VariableInterpolator.of(directory, Map.of("C", "shell")).fill("$A $B $C"))
                .isEqualTo("later z shell");
    }

    @Test
    void aFileThatIsNoComposeFileIsRefusedWithItsPlace() {
        assertThatThrownBy(() -> containers(Map.of(), file("a.yaml", "version: 1")))
                .isInstanceOf(ConfigurationException.class)
                .hasMessageContaining("a.yaml:1:1: has no services, expected a Compose file");
        assertThatThrownBy(() -> containers(Map.of(), file("a.yaml", "services: [")))
                .hasMessageContaining("a.yaml:1:");
    }
}
