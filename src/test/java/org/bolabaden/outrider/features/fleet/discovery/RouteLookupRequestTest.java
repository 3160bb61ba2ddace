package org.bolabaden.outrider.features.fleet.discovery;

import static org.assertj.core.api.Assertions.assertThat;

import org.bolabaden.outrider.core.config.routes.EntryPointScheme;
import org.bolabaden.outrider.features.fleet.traefik.model.Rule;
import org.junit.jupiter.api.Test;

/** How a request that an operator types is read, and which rules take it. */
class RouteLookupRequestTest {
    @Test
    void aWrittenSchemeIsTheOnlyOneThatIsTried() {
        assertThat(RouteLookupRequest.of("http://example.org").schemes()).containsExactly(EntryPointScheme.HTTP);
        assertThat(RouteLookupRequest.of("https://example.org").schemes()).containsExactly(EntryPointScheme.HTTPS);
    }

    @Test
    void withoutASchemeHttpsIsTriedBeforeHttp() {
        assertThat(RouteLookupRequest.of("example.org/http://x").schemes())
                .containsExactly(EntryPointScheme.HTTPS, EntryPointScheme.HTTP);
    }

    @Test
    void aPatternForTheQueryCanTakeOnlyARequestThatHasAQuery() {
        Rule rule = Rule.asWritten("QueryRegexp(`view`, `^r`)");

        assertThat(RouteLookupRequest.of("example.org/").by(rule)).isEqualTo(Rule.Match.NO);
        assertThat(RouteLookupRequest.of("example.org/?view=raw").by(rule)).isNotEqualTo(Rule.Match.NO);
    }
}
