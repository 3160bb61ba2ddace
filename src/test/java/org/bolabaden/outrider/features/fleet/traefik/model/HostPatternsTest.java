package org.bolabaden.outrider.features.fleet.traefik.model;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.bolabaden.outrider.support.names.ClaimedHost;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Which rules have a pattern below one domain, and what is left of them for that pattern. */
class HostPatternsTest {
    private static final ClaimedHost APPS = new ClaimedHost("*.apps.example.org");

    @ParameterizedTest
    @CsvSource(delimiter = ';', quoteCharacter = '"', textBlock = """
            Host(`*.apps.example.org`)                                     ; wildcard.apps.example.org
            Host(`**.apps.example.org`)                                    ; wildcard.apps.example.org
            Host(`*.Apps.Example.org.`)                                    ; wildcard.apps.example.org
            HostRegexp(`^.+\\.apps\\.example\\.org$`)                      ; wildcard.apps.example.org
            HostRegexp(`.*\\.apps\\.example\\.org`)                        ; wildcard.apps.example.org
            HostRegexp(`^.+.apps.example.org$`)                            ; wildcard.apps.example.org
            HostRegexp(`^[^.]+[.]apps[.]example[.]org[.]?$`)               ; wildcard.apps.example.org
            HostRegexp(`(?i)^[a-z0-9\\-]{1,63}\\.APPS\\.example\\.org\\z`) ; wildcard.apps.example.org
            HostRegexp(`^(?P<name>\\w+)\\.apps\\.example\\.org(:\\d+)?$`)  ; wildcard.apps.example.org
            HostRegexp(`^(.+\\.)?apps\\.example\\.org$`)                   ; wildcard.apps.example.org
            HostRegexp(`^([a-z]+\\.)*apps\\.example\\.org$`)               ; wildcard.apps.example.org
            HostRegexp(`(^|\\.)apps\\.example\\.org$`)                     ; wildcard.apps.example.org
            HostRegexp(`{name:[a-z]+}.apps.example.org`)                   ; wildcard.apps.example.org
            HostRegexp(`^pr-[0-9]+\\.apps\\.example\\.org$`)               ; pr-0.apps.example.org
            HostRegexp(`^pr-.*\\.apps\\.example\\.org$`)                   ; pr-a.apps.example.org
            HostRegexp(`^(red|blue)\\.apps\\.example\\.org$`)              ; red.apps.example.org
            Host(`apps.example.org`) || Host(`*.apps.example.org`)         ; wildcard.apps.example.org
            Host(`*.apps.example.org`) && PathPrefix(`/api`)               ; wildcard.apps.example.org
            Host(`*.apps.example.org`) && !Host(`*.x.apps.example.org`)    ; wildcard.apps.example.org
            """)
    void theUsualSpellingsAreOnePatternWithANameToAskFor(String text, String name) {
        Rule rule = Rule.read(text, Rule.Syntax.EITHER);

        assertThat(HostPatterns.in(rule)).containsExactly(APPS);
        Rule restricted =
                Rule.asWritten(HostPatterns.restricted(rule, APPS).orElseThrow().text());
        assertThat(HostPatterns.example(restricted, APPS)).contains(name);
        assertThat(HostPatterns.isRestricted(restricted, APPS)).isTrue();
        assertThat(restricted.text()).doesNotContain("Host(");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Host(`a.example.org`)",
                "HostRegexp(`.+`)",
                "HostRegexp(`^\\Q[.example.org`)",
                "HostRegexp(`^.+\\.localhost$`)",
                "HostRegexp(`^traefik\\..+$`)",
                "HostRegexp(`^.+\\.example\\.(org|com)$`)",
                "HostRegexp(`^.+\\.a\\.org$|^.+\\.b\\.org$`)",
                "HostRegexp(`^.+\\.EXAMPLE\\.org$`)",
                "HostRegexp(`^(\\.example\\.org$`)",
                "Host(`*.example.org`) || PathPrefix(`/`)",
                "!Host(`*.example.org`)"
            })
    void namesCatchAllsAndWhatIsNotUnderstoodHaveNoPattern(String text) {
        assertThat(HostPatterns.in(Rule.asWritten(text))).isEmpty();
    }

    @Test
    void theDomainIsANameOfItsOwnOnlyIfTheRuleTakesIt() {
        assertThat(HostPatterns.apexes(Rule.asWritten("HostRegexp(`^(.+[.])?apps[.]example[.]org$`)"), List.of(APPS)))
                .containsExactly("apps.example.org");
        assertThat(HostPatterns.apexes(Rule.asWritten("Host(`*.apps.example.org`)"), List.of(APPS)))
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "**.apps.example.org, a.b.apps.example.org, YES",
        "**.example.org, a.b.apps.example.org, YES",
        "**.org, a.apps.example.org, YES",
        "**.x.apps.example.org, a.b.x.apps.example.org, YES",
        "**.x.apps.example.org, x.apps.example.org, NO",
        "**.apps.example.org, apps.example.org, NO",
        "**.example.net, a.apps.example.org, NO"
    })
    void aDoubleWildcardTakesNamesAtAnyDepthBelowAPattern(String host, String name, Rule.Match taken) {
        Optional<Rule> restricted = HostPatterns.restricted(Rule.asWritten("Host(`" + host + "`)"), APPS);

        assertThat(restricted.map(rule -> rule.match(name, "/")).orElse(Rule.Match.NO))
                .isEqualTo(taken);
    }

    @Test
    void anUnreadableRuleKeepsBothStarsOfItsWildcard() {
        assertThat(Rule.readOrGuess("Host(`**.example.org`) && (").mayTake("a.b.example.org"))
                .isTrue();
    }

    @Test
    void aRestrictedRuleTakesTheSameRequestsBelowItsDomainAndNoOthers() {
        Random random = new Random(7);
        List<String> names = List.of(
                "a.apps.example.org",
                "b.apps.example.org",
                "a.x.apps.example.org",
                "apps.example.org",
                "a.example.org",
                "a.apps.example.org.evil.net",
                "aXapps.example.org");
        for (int round = 0; round < 500; round++) {
            Rule rule = Rule.asWritten(drawn(random, 3));
            Optional<Rule> restricted = HostPatterns.restricted(rule, APPS).map(one -> Rule.asWritten(one.text()));
            for (String name : names) {
                for (String path : List.of("/", "/api")) {
                    assertThat(restricted.map(one -> one.match(name, path)).orElse(Rule.Match.NO))
                            .as("%s for %s%s", rule.text(), name, path)
                            .isEqualTo(APPS.covers(name) ? rule.match(name, path) : Rule.Match.NO);
                }
            }
        }
    }

    private static String drawn(Random random, int depth) {
        List<String> matchers = List.of(
                "Host(`a.apps.example.org`)",
                "Host(`a.example.org`)",
                "Host(`*.apps.example.org`)",
                "Host(`*.x.apps.example.org`)",
                "Host(`*.example.org`)",
                "HostRegexp(`.+.apps.example.org`)",
                "HostRegexp(`^.+[.]example[.]org$`)",
                "HostRegexp(`^.+[.]example[.]net$`)",
                "PathPrefix(`/api`)");
        return switch (depth == 0 ? 0 : random.nextInt(4)) {
            case 0 -> matchers.get(random.nextInt(matchers.size()));
            case 1 -> "!(" + drawn(random, depth - 1) + ")";
            case 2 -> "(" + drawn(random, depth - 1) + " && " + drawn(random, depth - 1) + ")";
            default -> "(" + drawn(random, depth - 1) + " || " + drawn(random, depth - 1) + ")";
        };
    }
}
