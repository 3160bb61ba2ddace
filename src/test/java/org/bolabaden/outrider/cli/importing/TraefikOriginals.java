package org.bolabaden.outrider.cli.importing;

import static org.bolabaden.outrider.cli.importing.TraefikOriginal.YAML;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import org.bolabaden.outrider.endtoend.rig.AuthServer;
import org.bolabaden.outrider.oracle.Dice;

/**
 * Generates the files of a Traefik: routers in labels and in a file that share few hosts and paths, so that they
 * compete.
 */
final class TraefikOriginals {
    /** Few, because each takes a process. All have the entry points web, websecure, lan and stream. */
    private static final List<String> SETTINGS = List.of(
            "{}",
            "{entryPoints: {web: {http: {redirections: {entryPoint: {to: websecure}}}}, websecure: {http: {tls: true}}}}",
            "{entryPoints: {websecure: {http: {middlewares: front@file}}}, providers: {docker: {exposedByDefault: false}}}",
            "{entryPoints: {websecure: {asDefault: true, http: {tls: true, middlewares: front@docker}}}}");

    private static final List<String> USUAL = List.of(
            "basicAuth: {users: '" + AuthServer.BASIC_USER + "'}",
            "basicAuth: {users: '" + AuthServer.BASIC_USER + "', removeHeader: true}",
            "ipAllowList: {sourceRange: " + TraefikComparison.OFFICE + "/32}",
            "forwardAuth: {address: 'http://127.0.0.1:PORT_login/strict', authResponseHeaders: Remote-User}",
            "redirectScheme: {scheme: https}",
            "headers: {frameDeny: true, stsSeconds: 600, customResponseHeaders: {X-Robots-Tag: none}}",
            "headers: {customFrameOptionsValue: SAMEORIGIN, customRequestHeaders: {X-Role: guest, X-Auth-Role: guest}}",
            "compress: {minResponseBodyBytes: 2000}",
            "rateLimit: {average: 10000, burst: 20000}",
            "buffering: {maxRequestBodyBytes: 2000000}",
            "retry: {attempts: 2}",
            "stripPrefix: {prefixes: /api}",
            "circuitBreaker: {expression: 'LatencyAtQuantileMS(50.0) > 100000'}");
    private static final List<String> RARE = List.of(
            "digestAuth: {users: 'ann:traefik:a2688e031edb4be6a3797f3882655c05'}",
            "ipAllowList: {sourceRange: " + TraefikComparison.OFFICE + "/32, ipStrategy: {depth: 1}}",
            "headers: {allowedHosts: a.example.org}",
            "redirectScheme: {scheme: https, port: '8443'}",
            "redirectRegex: {regex: '^https?://b.example.org/(.*)', replacement: 'https://a.example.org/${1}'}",
            "redirectRegex: {regex: '/admin', replacement: '/docs'}",
            "addPrefix: {prefix: /public}",
            "replacePath: {path: /public}",
            "inFlightReq: {amount: 50}",
            "plugin: {missing: {enabled: true}}");

    private final Dice dice;
    private final ObjectNode compose = YAML.createObjectNode();
    private final ObjectNode dynamic = YAML.createObjectNode();
    private final List<String> containers = new ArrayList<>();
    private int names;

    private TraefikOriginals(long seed) {
        dice = new Dice(seed);
    }

    static TraefikOriginal of(long seed) throws IOException {
        return new TraefikOriginals(seed).generate("seed " + seed, SETTINGS.get(Math.floorMod(seed, SETTINGS.size())));
    }

    private TraefikOriginal generate(String name, String written) throws IOException {
        ObjectNode settings = (ObjectNode) YAML.readTree(written);
        new TreeMap<>(Map.of("web", ":80", "websecure", ":443", "lan", ":8080", "stream", ":5000"))
                .forEach((entryPoint, address) ->
                        settings.withObject("/entryPoints/" + entryPoint).put("address", address));
        ObjectNode traefik = compose.withObject("/services/traefik").put("image", "traefik:v3.6");
        traefik.putArray("ports").add("80:80").add("443:443").add("8080:8080").add("5000:5000");
        Map<String, String> files = new LinkedHashMap<>();
        if (dice.chance(30)) {
            files.put("traefik.yml", YAML.writeValueAsString(settings));
        } else {
            flatten(
                    "-",
                    settings,
                    (flag, value) -> traefik.withArrayProperty("command").add("--" + flag.substring(2) + "=" + value));
        }
        for (int left = dice.between(1, 4); left > 0; left--) {
            router();
        }
        if (written.contains("front@")) {
            define(
                    written.contains("front@file") ? "" : containers.isEmpty() ? container() : containers.getFirst(),
                    "http/middlewares/front",
                    "{" + dice.pick(USUAL.subList(0, 8)) + "}");
        }
        if (dice.chance(20)) {
            stream();
        }
        files.put("compose.yaml", YAML.writeValueAsString(compose));
        if (!dynamic.isEmpty()) {
            files.put("dynamic.yml", YAML.writeValueAsString(dynamic));
        }
        return new TraefikOriginal(name, files);
    }

    private void router() throws IOException {
        String owner =
                dice.chance(35) ? "" : containers.isEmpty() || dice.chance(60) ? container() : dice.pick(containers);
        String name = "r" + ++names;
        ObjectNode router = YAML.createObjectNode().put("rule", rule());
        String entryPoints = dice.chance(88)
                ? dice.pick("websecure", "websecure", "websecure", "web", "web,websecure", "")
                : dice.pick("lan", "lan,websecure");
        if (!entryPoints.isEmpty()) {
            router.put("entryPoints", entryPoints);
        }
        if (dice.chance(entryPoints.equals("web") ? 0 : entryPoints.equals("websecure") ? 90 : 60)) {
            router.put("tls", true);
        }
        if (dice.chance(20)) {
            router.put("priority", dice.pick(List.of(0, 200)) + names);
        }
        List<String> middlewares = new ArrayList<>();
        for (int left = dice.pick(List.of(0, 0, 1, 1, 2, 3)); left > 0; left--) {
            middlewares.add(middleware(owner));
        }
        if (!middlewares.isEmpty()) {
            router.put("middlewares", String.join(",", middlewares));
        }
        if (dice.chance(7)) {
            router.put("service", "noop@internal");
        } else if (owner.isEmpty()) {
            router.put("service", service());
        }
        define(owner, "http/routers/" + name, router.toString());
    }

    private String rule() {
        String host = dice.chance(85)
                ? dice.pick(
                        "Host(`a.example.org`)",
                        "Host(`a.example.org`)",
                        "Host(`b.example.org`)",
                        "Host(`c.example.org`)",
                        "(Host(`a.example.org`) || Host(`b.example.org`))")
                : dice.pick(
                        "HostRegexp(`^[^.]+[.]example[.]org$`)",
                        "HostRegexp(`^.+[.]example[.]org$`)",
                        "HostRegexp(`^pr-[0-9]+[.]example[.]org$`)",
                        "HostRegexp(`^(a|pr-7)[.].+`)",
                        "PathPrefix(`/`)");
        if (dice.chance(55)) {
            return host;
        }
        return host + " && "
                + (dice.chance(70)
                        ? dice.pick(
                                "PathPrefix(`/admin`)",
                                "PathPrefix(`/api`)",
                                "PathPrefix(`/docs/`)",
                                "PathPrefix(`/api/v1`)",
                                "(PathPrefix(`/api`) || PathPrefix(`/admin`))")
                        : dice.pick(
                                "Path(`/admin`)",
                                "!PathPrefix(`/admin`)",
                                "PathRegexp(`[.]php$`)",
                                "Method(`POST`)",
                                "ClientIP(`" + TraefikComparison.OFFICE + "`)",
                                "Header(`X-Role`, `boss`)"));
    }

    /** Defined beside the router, in the file, in another container, or nowhere. */
    private String middleware(String user) throws IOException {
        String name = "m" + ++names;
        String owner = dice.chance(70) ? user : dice.chance(50) || containers.isEmpty() ? "" : dice.pick(containers);
        if (dice.chance(10)) {
            define(
                    owner,
                    "http/middlewares/" + name,
                    "{chain: {middlewares: '" + middleware(owner) + "," + middleware(owner) + "'}}");
        } else if (dice.chance(97)) {
            define(owner, "http/middlewares/" + name, "{" + dice.pick(dice.chance(85) ? USUAL : RARE) + "}");
        }
        return name + (owner.equals(user) && dice.chance(70) ? "" : owner.isEmpty() ? "@file" : "@docker");
    }

    private String service() throws IOException {
        String name = "s" + ++names;
        define(
                "",
                "http/services/" + name,
                dice.chance(85)
                        ? "{loadBalancer: {servers: [{url: 'http://127.0.0.1:PORT_f%d'}]}}"
                                .formatted(dice.between(1, 3))
                        : dice.pick(
                                        "{weighted: {services: [{name: %s, weight: 1}, {name: %s, weight: 0}]}}",
                                        "{mirroring: {service: %s, mirrors: [{name: %s, percent: 10}]}}")
                                .formatted(service(), service()));
        return name;
    }

    private String container() {
        String name = "c" + (containers.size() + 1);
        containers.add(name);
        ObjectNode service = compose.withObject("/services/" + name).put("image", "app");
        boolean published = dice.chance(90);
        service.putArray(published ? "ports" : "expose").add("PORT_" + name + (published ? ":PORT_" + name : ""));
        ObjectNode labels = service.putObject("labels");
        if (dice.chance(85)) {
            labels.put("traefik.enable", String.valueOf(dice.chance(95)));
        }
        if (dice.chance(60)) {
            labels.put("traefik.http.services." + name + ".loadbalancer.server.port", "PORT_" + name);
        }
        if (dice.chance(4)) {
            labels.put("traefik.http.router." + name + ".middlewares", "mistyped");
        }
        return name;
    }

    private void stream() throws IOException {
        String owner = dice.chance(50) ? "" : container();
        String accessRule = dice.pick(
                "", "ipAllowList: {sourceRange: " + TraefikComparison.OFFICE + "}", "inFlightConn: {amount: 9}");
        define(
                owner,
                "tcp/routers/stream",
                "{rule: 'HostSNI(`*`)', entryPoints: stream, service: stream"
                        + (accessRule.isEmpty() ? "}" : ", middlewares: guard}"));
        define(
                owner,
                "tcp/services/stream",
                owner.isEmpty()
                        ? "{loadBalancer: {servers: [{address: '127.0.0.1:PORT_f1'}]}}"
                        : "{loadBalancer: {server: {port: PORT_" + owner + "}}}");
        if (!accessRule.isEmpty()) {
            define(owner, "tcp/middlewares/guard", "{" + accessRule + "}");
        }
    }

    /** Puts a definition into that container's labels, or without one into the file. */
    private void define(String owner, String path, String definition) throws IOException {
        ObjectNode keys = (ObjectNode) YAML.readTree(definition);
        if (owner.isEmpty()) {
            dynamic.withObject("/" + path).setAll(keys);
            return;
        }
        flatten(
                "traefik." + path.replace('/', '.'),
                keys,
                (label, value) -> compose.withObject("/services/" + owner + "/labels")
                        .put(label.toLowerCase(Locale.ROOT), value.replace("$", "$$")));
    }

    private static void flatten(String prefix, JsonNode tree, BiConsumer<String, String> leaf) {
        if (tree.isValueNode()) {
            leaf.accept(prefix, tree.asText());
        }
        tree.forEachEntry((key, value) -> flatten(prefix + "." + key, value, leaf));
    }
}
