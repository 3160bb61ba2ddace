package org.bolabaden.outrider.fleet.discovery;

import static org.assertj.core.api.Assertions.assertThat;

import org.bolabaden.outrider.config.registry.routes.EdgeScheme;
import org.bolabaden.outrider.fleet.traefik.model.Rule;
import org.junit.jupiter.api.Test;

/** How a request that an operator types is read, and which rules take it. */
class ExplainedRequestTest {
    @Test
    void aWrittenSchemeIsTheOnlyOneThatIsTried() {
        assertThat(ExplainedRequest.of("http://example.org").schemes()).containsExactly(EdgeScheme.HTTP);
        assertThat(ExplainedRequest.of("https://example.org").schemes()).containsExactly(EdgeScheme.HTTPS);
    }

    @Test
    void withoutASchemeHttpsIsTriedBeforeHttp() {
        assertThat(ExplainedRequest.of("example.org/http://x").schemes())
                .containsExactly(EdgeScheme.HTTPS, EdgeScheme.HTTP);
    }

    @Test
    void aPatternForTheQueryCanTakeOnlyARequestThatHasAQuery() {
        Rule rule = Rule.asWritten("QueryRegexp(`view`, `^r`)");

        assertThat(ExplainedRequest.of("example.org/").by(rule)).isEqualTo(Rule.Answer.NO);
        assertThat(ExplainedRequest.of("example.org/?view=raw").by(rule)).isNotEqualTo(Rule.Answer.NO);
    }
}
