package org.bolabaden.outrider.fleet.discovery;

import static org.assertj.core.api.Assertions.assertThat;

import org.bolabaden.outrider.config.registry.routes.EdgeScheme;
import org.bolabaden.outrider.fleet.traefik.model.Rule;
import org.junit.jupiter.api.Test;

/** How a request that an operator types is read, and which rules take it. */
class AskedRequestTest {
    @Test
    void aWrittenSchemeIsTheOnlyOneThatIsTried() {
        assertThat(AskedRequest.of("http://example.org").schemes()).containsExactly(EdgeScheme.HTTP);
        assertThat(AskedRequest.of("https://example.org").schemes()).containsExactly(EdgeScheme.HTTPS);
    }

    @Test
    void withoutASchemeHttpsIsTriedBeforeHttp() {
        assertThat(AskedRequest.of("example.org/http://x").schemes())
                .containsExactly(EdgeScheme.HTTPS, EdgeScheme.HTTP);
    }

    @Test
    void aPatternForTheQueryCanTakeOnlyARequestThatHasAQuery() {
        Rule rule = Rule.asWritten("QueryRegexp(`view`, `^r`)");

        assertThat(AskedRequest.of("example.org/").by(rule)).isEqualTo(Rule.Answer.NO);
        assertThat(AskedRequest.of("example.org/?view=raw").by(rule)).isNotEqualTo(Rule.Answer.NO);
    }
}
