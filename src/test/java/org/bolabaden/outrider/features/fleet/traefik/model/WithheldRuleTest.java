package org.bolabaden.outrider.features.fleet.traefik.model;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.bolabaden.outrider.support.json.JsonTrees;
import org.bolabaden.outrider.support.names.ClaimedHost;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WithheldRuleTest {
    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
            HTTP ; Host(`a.org`)                                      ; ''
            HTTP ; (Host(`a.org`) || Host(`b.org`)) && Path(`/ü`)     ; b.org
            HTTP ; HostRegexp(`^.+[.]org$`) || Host(`b.org`)          ; b.org
            HTTP ; Host(`a.org`, `b.org`)                             ; ''
            TCP  ; HostSNI(`a.org`)                                   ; ''
            TCP  ; HostSNI(`a.org`) || HostSNI(`b.org`)               ; b.org
            """)
    void traefikGetsOnlyTheKeptHostsAndOutriderReadsTheContainersRule(Protocol protocol, String rule, String kept) {
        List<ClaimedHost> hosts = Stream.of(kept)
                .filter(host -> !host.isEmpty())
                .map(ClaimedHost::new)
                .toList();

        String withheld = WithheldRule.of(protocol, "site@docker", rule, hosts);

        assertThat(Rule.fault(withheld, protocol)).isEmpty();
        assertThat(Rule.readOrGuess(withheld).mayTake("a.org")).isFalse();
        assertThat(Rule.readOrGuess(withheld).mayTake("b.org")).isEqualTo(!kept.isEmpty());
        assertThat(fromApi(withheld).ruleText()).isEqualTo(rule);
        assertThat(fromApi(withheld).isWithheld()).isTrue();
        assertThat(fromApi(withheld).unknownKeys()).isEmpty();
    }

    @Test
    void anotherRuleIsReadAsItIs() {
        Router router = fromApi("Host(`a.org`) && Header(`X-State`, `refused:ab`)");

        assertThat(router.ruleText()).endsWith("`refused:ab`)");
        assertThat(router.isWithheld()).isFalse();
    }

    private static Router fromApi(String rule) {
        JsonNode router = JsonTrees.object().put("name", "site@docker").put("rule", rule);
        ApiConfigParser.Lists http = new ApiConfigParser.Lists(List.of(router), List.of(), List.of());
        return List.copyOf(ApiConfigParser.read(List.of(), http, ApiConfigParser.Lists.EMPTY, Optional.empty())
                        .http()
                        .routers()
                        .values())
                .getFirst();
    }
}
