package org.bolabaden.outrider.fleet.traefik.model;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class UnnamedHostsTest {
    private static final String PLACEHOLDER = UnnamedHosts.placeholder("default");

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Host(`a.example.org`)",
                "host(\"A.Example.org.\") || Host(`b.example.org`) && PathPrefix(`/api`)",
                "Host(`a.example.org`) && !(Host(`a.example.org`) && Path(`/api`))",
                "Host(`a.example.org`) && Path(`/Host(\"b\")`)"
            })
    void aRuleTakesTheSameRequestsAndNamesOnlyThePlaceholder(String text) {
        Rule named = Rule.asWritten(text);
        String written = UnnamedHosts.write(text, PLACEHOLDER);

        assertThat(Rule.fault(written, Protocol.HTTP)).isEmpty();
        assertThat(Rule.asWritten(written)
                        .matchers()
                        .filter(matcher -> matcher.name().equals("host")))
                .extracting(Rule.Matcher::argument)
                .containsOnly(PLACEHOLDER);
        for (String host : List.of(
                "a.example.org", "b.example.org", "a-example.org", "xa.example.org", "a.example.org.x", PLACEHOLDER)) {
            for (String path : List.of("/", "/api", "/Host(\"b\")")) {
                assertThat(Rule.asWritten(written).answer(host, path))
                        .as(host + path)
                        .isEqualTo(named.answer(host, path));
            }
        }
        assertThat(Rule.read(written, Rule.Syntax.V3).hosts()).isEqualTo(named.hosts());
    }
}
