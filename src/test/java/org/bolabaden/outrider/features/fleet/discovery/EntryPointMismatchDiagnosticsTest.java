package org.bolabaden.outrider.features.fleet.discovery;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.bolabaden.outrider.features.fleet.discovery.localroutes.LocalEntryPointSummarizer;
import org.bolabaden.outrider.features.fleet.discovery.routes.EntryPointSummary;
import org.bolabaden.outrider.features.fleet.traefik.model.EntryPoint;
import org.bolabaden.outrider.features.fleet.traefik.model.FileConfigParser;
import org.bolabaden.outrider.features.fleet.traefik.model.TraefikConfig;
import org.bolabaden.outrider.features.fleet.traefik.model.TraefikConfigTree;
import org.bolabaden.outrider.support.events.Cause;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EntryPointMismatchDiagnosticsTest {
    private static final String INSTALLED = """
            entryPoints:
              websecure: {address: ":443", http: {middlewares: [all@file], tls: {options: modern}}}
              ssh: {address: ":2222"}
              lan: {address: "192.168.1.5:8443"}
            http:
              routers: {bolabaden-api: {rule: "Path(`/api`)", service: api@internal}}
              middlewares:
                all: {chain: {middlewares: [gate]}}
                gate: {forwardAuth: {address: "http://10.8.0.1:9091/verify"}}
            """;

    private static EntryPointSummary summary(String yaml) {
        TraefikConfigTree listed = FileConfigParser.yaml(yaml).at("entryPoints");
        TraefikConfig files = FileConfigParser.of(FileConfigParser.yaml(yaml), FileConfigParser.PROVIDER);
        TraefikConfig config = new TraefikConfig(
                listed.keys().stream()
                        .collect(Collectors.toMap(name -> name, name -> new EntryPoint(name, listed.at(name)))),
                files.http(),
                files.tcp(),
                Map.of(),
                List.of(),
                files.oldRules());
        return new LocalEntryPointSummarizer(config, List.of("10.8.0.1", "10.8.0.2")).summary();
    }

    private static List<Cause> drift(String yaml, String onAlder, String onBirch) {
        return new EntryPointMismatchDiagnostics(
                        new TreeMap<>(Map.of("alder", summary(yaml), "birch", summary(yaml.replace(onAlder, onBirch)))))
                .causes()
                .toList();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            [all@file] | []        | alder has gate@file (access control: forwardauth); birch has no middleware
            /verify    | /other    | birch has version
            ssh:       | '#'       | the entry point ssh is missing on birch
            websecure  | https     | alder has the name websecure; birch has the name https
            modern     | mtls@file | TLS options
            """)
    void aDifferenceIsNamedWithTheCommandThatEndsIt(String onAlder, String onBirch, String why) {
        assertThat(drift(INSTALLED, onAlder, onBirch)).singleElement().satisfies(cause -> {
            assertThat(cause.why()).contains(why);
            assertThat(cause.next()).contains("sudo outrider apply");
        });
    }

    @Test
    void aNodeMayHaveAPrivateEntryPointAndItsOwnAuthServer() {
        assertThat(drift(INSTALLED, "lan:", "#")).isEmpty();
        assertThat(drift(INSTALLED, "10.8.0.1", "10.8.0.2")).isEmpty();
    }

    @Test
    void ofOwnTraefiksOnlyTheAccessControlIsCompared() {
        String own = INSTALLED.replace("bolabaden-api", "dashboard");

        assertThat(drift(own, "ssh:", "#")).isEmpty();
        assertThat(drift(own, "gate", "login")).isEmpty();
        assertThat(drift(own, "[all@file]", "[]")).hasSize(1);
    }
}
