package org.bolabaden.outrider.cli.importing.traefik;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.bolabaden.outrider.cli.importing.ServiceImporter;
import org.bolabaden.outrider.cli.importing.TraefikOriginal;
import org.bolabaden.outrider.cli.importing.draft.ImportedRegistryWriter;
import org.bolabaden.outrider.core.config.Registry;
import org.bolabaden.outrider.features.fleet.docker.Container;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A key, label or middleware that is planted anywhere in what a reader of Traefik or Compose reads is named, and closes
 * the service.
 */
class UnknownMeansClosedTest {
    private static final String CLOSED = "allow: [\"0.0.0.0/32\"]";
    private static final String PLANTED = "planted";
    private static final String STATIC = """
            entryPoints:
              websecure: {address: ":443", forwardedHeaders: {trustedIPs: [10.0.0.1]}, http: {tls: {certResolver: le}}, http2: {maxConcurrentStreams: 9}}
            providers: {docker: {exposedByDefault: true}}
            """;
    private static final String MIDDLEWARES = """
            {login: {basicAuth: {usersFile: staff}}, office: {ipAllowList: {sourceRange: 10.0.0.0/8}},
             ask: {forwardAuth: {address: "http://10.8.0.1:9091/"}}, slow: {rateLimit: {average: 5}}, gzip: {compress: {encodings: gzip}},
             safe: {headers: {frameDeny: true}}, again: {retry: {attempts: 2}}, small: {buffering: {maxRequestBodyBytes: 5000}},
             all: {chain: {middlewares: "login,office,ask,slow,gzip,safe,again,small"}}}""";
    private static final String DYNAMIC = """
            http:
              routers: {shop: {rule: "Host(`shop.example.org`)", middlewares: all, service: both, tls: {certResolver: le}}}
              middlewares: %s
              services:
                both: {weighted: {services: [{name: shop, weight: 1}]}}
                shop:
                  loadBalancer:
                    {servers: [{url: "http://10.8.0.1:80"}], sticky: {cookie: {name: a}}, healthCheck: {path: /}, serversTransport: own}
              serversTransports: {own: {forwardingTimeouts: {responseHeaderTimeout: 5s}}}
            """.formatted(MIDDLEWARES);
    private static final String STREAM = """
            tcp:
              routers: {store: {rule: "HostSNI(`store.example.org`)", middlewares: office, service: store, tls: {passthrough: true}}}
              middlewares: {office: {ipAllowList: {sourceRange: 10.0.0.0/8}}}
              services: {store: {loadBalancer: {servers: [{address: "10.8.0.1:27017"}]}}}
            """;
    private static final String LABELS = """
            traefik:
              docker: {network: proxy}
              http:
                routers: {shop: {rule: "Host(`shop.example.org`)", middlewares: all, tls: {certResolver: le}}}
                middlewares: %s
                services: {shop: {loadBalancer: {server: {port: 80}, sticky: {cookie: {name: a}}}}}
            """.formatted(MIDDLEWARES);

    private interface Reader {
        String imported(JsonNode tree) throws Exception;
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void inADynamicFile(boolean http) throws Exception {
        plantEverywhere(http ? DYNAMIC : STREAM, tree -> files(Map.of("dynamic.yml", tree.toString())));
    }

    @Test
    void inTheStaticFile() throws Exception {
        plantEverywhere(STATIC, tree -> files(Map.of("traefik.yml", tree.toString(), "dynamic.yml", DYNAMIC)));
    }

    @Test
    void inTheFlagsOfTraefiksContainer() throws Exception {
        plantEverywhere(STATIC, tree -> {
            ObjectNode compose = TraefikOriginal.YAML.createObjectNode();
            ObjectNode traefik = compose.withObject("/services/edge").put("image", "traefik");
            flat(tree)
                    .forEach((flag, value) ->
                            traefik.withArrayProperty("command").add("--" + flag + "=" + value));
            return files(Map.of("compose.yaml", compose.toString(), "dynamic.yml", DYNAMIC));
        });
    }

    @Test
    void inTheLabelsOfAComposeFile() throws Exception {
        plantEverywhere(LABELS, tree -> {
            ObjectNode compose = TraefikOriginal.YAML.createObjectNode();
            ObjectNode shop = compose.withObject("/services/shop");
            shop.putArray("ports").add("8080:80");
            flat(tree).forEach(shop.withObjectProperty("labels")::put);
            return files(Map.of("compose.yaml", compose.toString()));
        });
    }

    @Test
    void inTheLabelsOfARunningContainer() throws Exception {
        plantEverywhere(
                LABELS,
                tree -> ImportedRegistryWriter.of(
                        new ServiceImporter("node1", RunningTraefikConfig.NONE)
                                .ofContainers(List.of(new Container(
                                        "shop",
                                        "shop",
                                        "shop",
                                        flat(tree),
                                        List.of(new Container.Port(80, 8080, "", false)),
                                        false,
                                        Optional.empty()))),
                        Registry.EMPTY));
    }

    @Test
    void inTheKeysOfAComposeFile() throws Exception {
        plantEverywhere(
                "services: {db: {image: db, ports: ['5432:5432']}}",
                tree -> files(Map.of("compose.yaml", tree.toString())));
    }

    @Test
    void inTheAnswersOfTheApi() throws Exception {
        plantEverywhere(
                """
                entrypoints: [{name: websecure, address: ":443", http: {middlewares: [office@redis]}}]
                http/routers:
                  - {name: shop@file, rule: "Host(`shop.example.org`)", service: shop, entryPoints: [websecure], middlewares: [office@redis], tls: {options: default}}
                http/middlewares: [{name: office@redis, ipAllowList: {sourceRange: [10.0.0.0/8]}}]
                http/services: [{name: shop@file, loadBalancer: {servers: [{url: "http://10.8.0.1:80"}]}}]
                """,
                tree -> ImportedRegistryWriter.of(
                        new ServiceImporter(
                                        "node1",
                                        RunningTraefikConfig.read(path ->
                                                tree.path(path).valueStream().toList()))
                                .ofContainers(List.of()),
                        Registry.EMPTY));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{plugin: {planted: {on: true}}}",
                "{planted: {on: true}}",
                "{digestAuth: {users: a}}",
                "{addPrefix: {prefix: /a}}"
            })
    void aMiddlewareWithoutKeysInServicesYaml(String definition) throws Exception {
        String dynamic = DYNAMIC.replace("{retry: {attempts: 2}}", definition);

        assertThat(files(Map.of("dynamic.yml", dynamic))).contains(CLOSED, "the middleware again");
        assertThat(files(Map.of("dynamic.yml", dynamic.replace("again,", "")))).doesNotContain("the middleware again");
    }

    @Test
    void aMiddlewareThatIsDefinedNowhereOrTwice() throws Exception {
        assertThat(files(Map.of("dynamic.yml", DYNAMIC.replace("again,", "planted,"))))
                .contains(CLOSED, "the middleware planted (not defined");
        assertThat(files(Map.of(
                        "dynamic.yml", DYNAMIC, "more.yml", "http: {middlewares: {again: {digestAuth: {users: a}}}}")))
                .contains(CLOSED, "again@file, which is defined twice");
    }

    /**
     * Tries each mapping of the text in turn, but for those whose keys the user names, and those that nothing reads.
     */
    private static void plantEverywhere(String yaml, Reader reader) throws Exception {
        JsonNode tree = TraefikOriginal.YAML.readTree(yaml);
        assertThat(reader.imported(tree)).contains("backends:").doesNotContain(CLOSED);
        List<ObjectNode> mappings = new ArrayList<>();
        collect("", tree, mappings);
        if (tree.has("traefik") || tree.has("entrypoints")) {
            mappings.removeFirst();
        }
        assertThat(mappings).hasSizeGreaterThan(1);
        for (ObjectNode mapping : mappings) {
            for (String value : List.of("true", "false")) {
                mapping.put(PLANTED, value);
                String text = reader.imported(tree);
                assertThat(text).as("%s", mapping).contains(CLOSED);
                assertThat(text.lines().filter(line -> line.contains("# 'allow' blocks")))
                        .as("%s%n%s", mapping, text)
                        .anyMatch(line -> line.contains(PLANTED));
            }
            mapping.remove(PLANTED);
        }
    }

    private static void collect(String key, JsonNode tree, List<ObjectNode> mappings) {
        if (tree instanceof ObjectNode mapping
                && !key.matches("routers|middlewares|services|serversTransports|entryPoints")) {
            mappings.add(mapping);
        }
        tree.forEachEntry((name, value) -> collect(name, value, mappings));
        if (tree.isArray()) {
            tree.forEach(item -> collect("", item, mappings));
        }
    }

    private static Map<String, String> flat(JsonNode tree) {
        Map<String, String> flat = new TreeMap<>();
        tree.forEachEntry((key, value) -> {
            if (!value.isObject()) {
                flat.put(key, value.isArray() ? value.path(0).asText() : value.asText());
            }
            flat(value).forEach((below, text) -> flat.put(key + "." + below, text));
        });
        return flat;
    }

    private static String files(Map<String, String> files) throws Exception {
        return new TraefikOriginal("", new TreeMap<>(files)).imported();
    }
}
