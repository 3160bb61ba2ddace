package org.bolabaden.outrider.features.fleet.traefik.model;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class HostToRegexpRewriterTest {
    private static final String PLACEHOLDER = HostToRegexpRewriter.placeholder("default");

    @Test
    void aLongListOfHostsBecomesOnePatternAndIsReadBack() {
        List<String> hosts = IntStream.range(0, 50)
                .mapToObj(number -> "a" + number + ".example.org")
                .toList();
        String rule = "(Host(`" + String.join("`) || Host(`", hosts) + "`)) && !Path(`/api`)";

        String written = HostToRegexpRewriter.write(rule, PLACEHOLDER);

        assertThat(written).containsOnlyOnce("HostRegexp");
        assertThat(HostToRegexpRewriter.read(written)).isEqualTo(rule);
        Rule inTraefik = Rule.asWritten(written);
        assertThat(hosts)
                .allMatch(host ->
                        inTraefik.match(host, "/") == Rule.Match.YES && HostToRegexpRewriter.hasRuleFor(host, written));
        assertThat(List.of("xa49.example.org", "a0.example.org.x", "a1-example.org", "example.org"))
                .allMatch(host ->
                        inTraefik.match(host, "/") == Rule.Match.NO && !HostToRegexpRewriter.hasRuleFor(host, written));
    }

    @Test
    void aHostThatTheCatchAllLeavesOutHasNoRuleThere() {
        String text = HostToRegexpRewriter.withoutExceptions(
                "!" + HostToRegexpRewriter.pattern("(?:a.example.org|b.example.org)") + "\n"
                        + HostToRegexpRewriter.pattern("b.example.org"));

        assertThat(HostToRegexpRewriter.hasRuleFor("a.example.org", text)).isFalse();
        assertThat(HostToRegexpRewriter.hasRuleFor("b.example.org", text)).isTrue();
    }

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
        String written = HostToRegexpRewriter.write(text, PLACEHOLDER);

        assertThat(Rule.fault(written, Protocol.HTTP)).isEmpty();
        assertThat(Rule.asWritten(written)
                        .matchers()
                        .filter(matcher -> matcher.name().equals("host")))
                .extracting(Rule.Matcher::argument)
                .containsOnly(PLACEHOLDER);
        for (String host : List.of(
                "a.example.org", "b.example.org", "a-example.org", "xa.example.org", "a.example.org.x", PLACEHOLDER)) {
            for (String path : List.of("/", "/api", "/Host(\"b\")")) {
                assertThat(Rule.asWritten(written).match(host, path))
                        .as(host + path)
                        .isEqualTo(named.match(host, path));
            }
        }
        assertThat(Rule.read(written, Rule.Syntax.V3).hosts()).isEqualTo(named.hosts());
    }
}
