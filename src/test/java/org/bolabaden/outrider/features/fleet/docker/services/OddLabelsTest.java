package org.bolabaden.outrider.features.fleet.docker.services;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.Backend;
import org.bolabaden.outrider.core.config.Registry;
import org.bolabaden.outrider.core.config.load.ConfigurationDirectory;
import org.bolabaden.outrider.core.config.settings.NodeSettings;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.features.fleet.docker.Container;
import org.bolabaden.outrider.features.fleet.docker.ContainerListParser;
import org.bolabaden.outrider.features.fleet.docker.LocalPublishedServices;
import org.bolabaden.outrider.features.fleet.docker.OutriderLabels;
import org.bolabaden.outrider.features.fleet.docker.PublishedPortService;
import org.bolabaden.outrider.fuzz.Checks;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A container with an odd name or label concerns no other container. {@code -Doutrider.labels=20000} tries more. */
@Tag("slow")
class OddLabelsTest {
    private static final NodeName NODE = new NodeName("node1");
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final String EMOJI = Character.toString(0x1F539);
    private static final int ROUNDS = Integer.getInteger("outrider.labels", 200);

    private static Container container(String name, String label, String value, int published) {
        return new Container(
                name,
                name,
                "app",
                Map.of(label, value),
                List.of(new Container.Port(80, published, "10.8.0.1", false)),
                false,
                Optional.empty());
    }

    private static LocalPublishedServices beside(Container odd) {
        return OutriderLabels.read(List.of(container("good", "outrider.tcp", "6379:80", 9001), odd));
    }

    @Test
    void aContainerThatIsCalledUnderscoreCacheIsListedWithTheRemedy() {
        LocalPublishedServices read = beside(container("_cache", "outrider.tcp", "6380:80", 9002));

        assertThat(read.published()).extracting(PublishedPortService::name).containsExactly("good");
        assertThat(read.notReached()).singleElement().asString().contains("_cache", "begins with a letter or a digit");
    }

    private static String text(Random random, String... parts) {
        return random.ints(1 + random.nextInt(random.nextBoolean() ? 1 : 4), 0, parts.length)
                .mapToObj(index -> parts[index])
                .collect(Collectors.joining());
    }

    private static String name(Random random) {
        return text(
                random,
                "good",
                "GOOD",
                "mail",
                "good.example.org",
                "defaults",
                "if",
                "_",
                "-",
                ".",
                "a",
                "7",
                "ü",
                " ",
                "\n",
                "#",
                "{x}",
                EMOJI,
                "x".repeat(120));
    }

    /** A container as Docker lists it. Its published ports are not those of the good ones. */
    private static ObjectNode odd(Random random) {
        ObjectNode one = JSON.createObjectNode();
        one.putArray("Names").add("/" + name(random));
        one.putObject("HostConfig").put("NetworkMode", random.nextInt(4) == 0 ? "host" : "bridge");
        one.putArray("Ports").addObject().put("PrivatePort", 80).put("PublicPort", 9002 + random.nextInt(2));
        Map<String, Supplier<String>> values = new TreeMap<>(Map.of(
                "com.docker.compose.service",
                () -> name(random),
                "com.docker.compose.project",
                () -> name(random),
                "outrider.tcp",
                () -> text(
                        random,
                        "6379:80",
                        "6380:80",
                        "6381:80,",
                        "6381:80,6381:80",
                        "25:80",
                        "0",
                        "80",
                        ":80",
                        "99999",
                        ",",
                        " ",
                        "٨٠",
                        EMOJI),
                "outrider.http",
                () -> text(
                        random,
                        "a.org",
                        "A.org:80",
                        "mail.",
                        "www.",
                        "-",
                        ".",
                        "_",
                        "1",
                        ":80",
                        ":0",
                        "*",
                        "\n",
                        EMOJI,
                        "x".repeat(70)),
                "outrider.enable",
                () -> text(random, "false", "true", "FALSE", EMOJI),
                "traefik.http.routers." + name(random) + ".rule",
                () -> text(
                        random,
                        "Host(`a.org`)",
                        "Host(`",
                        "`)",
                        "HostRegexp(`",
                        "(",
                        "||",
                        "!",
                        "*.",
                        "::1",
                        "_",
                        EMOJI),
                "traefik." + text(random, "http", ".routers", ".a", "[", "[0]", "[99999999999]", ".", EMOJI),
                () -> name(random)));
        ObjectNode labels = one.putObject("Labels");
        values.forEach((label, value) -> {
            if (random.nextInt(label.equals("outrider.enable") ? 5 : 2) == 0) {
                labels.put(label, value.get());
            }
        });
        return one;
    }

    /**
     * From Docker's list, by what one node tells another, to the plan and the files, of which a real HAProxy reads
     * some.
     */
    @Test
    void whateverTheirNamesAndLabelsOtherContainersChangeNothingForThoseThatServe(@TempDir Path directory)
            throws Exception {
        Files.writeString(directory.resolve("watcher.yaml"), "node: node1\n");
        Files.writeString(directory.resolve("services.yaml"), """
                version: 1
                nodes: {node1: {address: 10.8.0.1}, node2: {address: 10.8.0.2}}
                tcp: {mail: {port: 25, backends: ["node1:2525"]}}
                """);
        ConfigurationDirectory configDirectory = new ConfigurationDirectory(directory, Map.of());
        NodeSettings settings = configDirectory.settings();
        ContainerServiceRegistrar services = new ContainerServiceRegistrar(
                configDirectory.registry(settings),
                NODE,
                configDirectory.registry(settings).nodes(),
                Set.of(6379, 6380, 6381),
                Set.of());
        List<PublishedPortService> good = OutriderLabels.read(List.of(new Container(
                        "good",
                        "good",
                        "app",
                        Map.of(
                                "com.docker.compose.project",
                                "shop",
                                "outrider.tcp",
                                "6379:80",
                                "outrider.http",
                                "good.example.org"),
                        List.of(new Container.Port(80, 9001, "", false)),
                        false,
                        Optional.empty())))
                .published();
        Registry before = Contests.served(services, Map.of(NODE, good));
        int added = 0;
        for (int seed = 1; seed <= ROUNDS; seed++) {
            Random random = new Random(seed * 0x9E3779B97F4A7C15L);
            ArrayNode list = JSON.createArrayNode();
            Stream.generate(() -> odd(random)).limit(6).forEach(list::add);
            ArrayNode reported = JSON.createArrayNode();
            PublishedServicesJson.write(
                    OutriderLabels.read(ContainerListParser.read(list)).published().stream()
                            .map(one -> one.since(Instant.ofEpochSecond(1)))
                            .toList(),
                    reported);

            Registry after = Contests.served(
                    services, Map.of(NODE, good, new NodeName("node2"), PublishedServicesJson.read(reported)));

            assertThat(after.services()).as("%s", list).containsAllEntriesOf(before.services());
            assertThat(after.backends()).as("%s", list).extracting(Backend::id).doesNotHaveDuplicates();
            assertThat(after.services().values().stream().flatMapToInt(service -> service.port().stream()))
                    .as("%s", list)
                    .doesNotHaveDuplicates();
            int round = seed;
            assertThatCode(() -> new Checks(directory).rendered(after, settings, round))
                    .as("%s", list)
                    .doesNotThrowAnyException();
            added += after.services().size() - before.services().size();
        }
        assertThat(added).as("odd containers that became services").isGreaterThan(ROUNDS / 2);
    }
}
