package org.bolabaden.outrider.features.fleet.traefik.model;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class RuleSyntaxFixerTest {
    private static final String RIGHT = "Host(`a.example.org`) && PathPrefix(`/api`)";

    @Test
    void singleQuotesAndOneBracketAreRepaired() {
        assertThat(RuleSyntaxFixer.of(RIGHT.replace('`', '\''), Protocol.HTTP)).contains(RIGHT);
        assertThat(RuleSyntaxFixer.of(RIGHT + ")", Protocol.HTTP)).contains(RIGHT);
        assertThat(RuleSyntaxFixer.of("(" + RIGHT, Protocol.HTTP)).contains("(" + RIGHT + ")");
    }

    @Test
    void severalValuesOfTraefik2BecomeAlternatives() {
        assertThat(RuleSyntaxFixer.of("Host(`a.example.org`) && PathPrefix(`/a`, `/b`)", Protocol.HTTP))
                .contains("Host(`a.example.org`) && (PathPrefix(`/a`) || PathPrefix(`/b`))");
    }

    @Test
    void aRuleWithASecretOrAnUnknownMatcherIsNotQuoted() {
        assertThat(RuleSyntaxFixer.of("(Header(`X-Key`, `hunter2`)", Protocol.HTTP))
                .isEmpty();
        assertThat(RuleSyntaxFixer.of("Domain(`a.example.org`)", Protocol.HTTP)).isEmpty();
    }
}
