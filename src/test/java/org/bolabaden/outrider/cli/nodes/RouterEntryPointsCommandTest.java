package org.bolabaden.outrider.cli.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RouterEntryPointsCommandTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            a.yaml | http: {routers: {a: {entryPoints: [web, "web-2"]}, b: {}}};udp: {routers: {c: {entrypoints: dns}}}
            a.yaml | x: &both [web, web-2];tcp: {routers: {a: {entryPoints: *both}, c: {entryPoints: [dns]}}}
            a.toml | [http.routers.a];entryPoints = ["web", "web-2"];[udp.routers.c];entryPoints = ["dns"]
            a.yaml | {{ if .X }};entryPoints:;- web;- "web-2" # entryPoints: [no];{{ else }};entryPoints: [ dns ]
            a.yaml | a: [;entryPoints: [web, web-2];entryPoints: dns
            """)
    void eachRoutersEntryPointsAreFoundInYamlTomlTemplatesAndInvalidFiles(String file, String lines) {
        assertThat(RouterEntryPointsCommand.entryPoints(file, lines.replace(';', '\n')))
                .containsExactly("web,web-2", "dns");
    }
}
