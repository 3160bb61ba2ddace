package org.bolabaden.outrider.features.fleet.traefik.model;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Optional;
import java.util.Random;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import org.bolabaden.outrider.support.names.ClaimedHost;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class RuleTest {
    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
            Host(`app.example.org`)                                        ; ALL
            Host(`App.Example.org.`)                                       ; ALL
            host(`app.example.org`)                                        ; ALL
            Host(`other.example.org`)                                      ; NOTHING
            Host(`other.example.org`) || Host(`app.example.org`)           ; ALL
            Host(`other.example.org`, `app.example.org`)                   ; ALL
            HostHeader(`app.example.org`)                                  ; ALL
            HostRegexp(`^.+\\.example\\.org$`)                             ; ALL
            HostRegexp(`^.+\\.example\\.com$`)                             ; NOTHING
            HostRegexp(`{name:[a-z]+}.example.org`)                        ; ALL
            HostRegexp(`{name}.example.com`)                               ; NOTHING
            Host(`app.example.org`) && PathPrefix(`/`)                     ; ALL
            Host(`app.example.org`) && PathPrefix(`/admin`)                ; PATHS
            Host(`app.example.org`) && !PathPrefix(`/admin`)               ; PATHS
            Host(`app.example.org`) && (Path(`/a`) || PathRegexp(`^/b`))   ; PATHS
            Host(`app.example.org`) && ClientIP(`10.0.0.0/8`)              ; SOME
            Host(`app.example.org`) && Header(`X-Key`, `1`) && Path(`/a`)  ; SOME
            !Host(`other.example.org`)                                     ; ALL
            PathPrefix(`/`)                                                ; ALL
            PathPrefix(`/api`)                                             ; PATHS
            Host(`*.example.org`)                                          ; ALL
            Host(`*.app.example.org`)                                      ; NOTHING
            Host(`*.org`)                                                  ; NOTHING
            Host(`**.org`)                                                 ; SOME
            Host(`**.com`)                                                 ; NOTHING
            Host(`*.example.org`) && (                                     ; SOME
            HostSNI(`*`)                                                   ; ALL
            HostSNI(`other.example.org`)                                   ; NOTHING
            HostRegexp(`^APP`)                                             ; ALL
            HostRegexp(`(`)                                                ; SOME
            Path(`/a`) || Path(`/b`) || Host(`b`)                          ; PATHS
            HostRegexp(`[a-\\x{ffff}]`)                                    ; SOME
            HostRegexp(`^\\p{L}+\\.example\\.org$`)                        ; ALL
            Path(`/a`) || Method(`GET`)                                    ; SOME
            !PathPrefix(`/`)                                               ; NOTHING
            Host(`app.example.org`) && Tomorrow(`x`)                       ; SOME
            Host(`app.example.org`) && (                                   ; SOME
            Host(`other.example.org`) && (                                 ; NOTHING
            """)
    void tellsWhatARuleTakesOfAHost(String rule, RuleHostCoverage expected) {
        assertThat(Rule.readOrGuess(rule).reach("app.example.org")).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', quoteCharacter = '~', textBlock = """
            V2     ; Host(`a`, `b`) && Method(`GET`, `PUT`)  ; (Host(`a`) || Host(`b`)) && (Method(`GET`) || Method(`PUT`))
            V2     ; !HostHeader(`a`) || Headers(`k`, `v`)   ; !Host(`a`) || Header(`k`, `v`)
            V2     ; HeadersRegexp(`k`, `v+`)                ; HeaderRegexp(`k`, `v+`)
            V2     ; HostRegexp(`{n:[a-z]{2}}.org`)          ; HostRegexp(`(?i)^(?:[a-z]{2})\\.org$`)
            V2     ; HostRegexp(`a.org`)                     ; HostRegexp(`(?i)^a\\.org$`)
            V2     ; Path(`/u/{id}`, `/v`)                   ; PathRegexp(`^/u/[^/]+$`) || Path(`/v`)
            V2     ; PathPrefix(`/u/{id:[0-9]+}/x`)          ; PathRegexp(`^/u/(?:[0-9]+)/x`)
            V2     ; Query(`a=1`, `b=2`)                     ; Query(`a`, `1`) && Query(`b`, `2`)
            V2     ; Query(`a=1`)                            ; Query(`a`, `1`)
            V3     ; Path(`/u/{id}`) && Query(`a=1`)         ; Path(`/u/{id}`) && Query(`a=1`)
            V3     ; host("a") && !!PATH('/b')               ; Host(`a`) && Path(`/b`)
            V3     ; !(Path("/\\\\a\\.") || Path("/\\"`"))   ; !(Path(`/\\a\\.`) || Path("/\\"`"))
            EITHER ; Path(`/u/{id}`)                         ; PathRegexp(`^/u/[^/]+$`)
            """)
    void isTranslatedAndPrintedInTheSyntaxOfTraefik3(Rule.Syntax syntax, String written, String printed) {
        assertThat(Rule.read(written, syntax).text()).isEqualTo(printed);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"Query(`a={b}`)", "Headers(`a`)", "Path(`/{`)", "Tomorrow(`x`)", "Host()", "Host(\"\\xff\")"})
    void whatCannotBeTranslatedIsRefused(String written) {
        assertThatThrownBy(() -> Rule.read(written, Rule.Syntax.V2)).isInstanceOf(RuleException.class);
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', quoteCharacter = '~', textBlock = """
            HTTP ; HOST(`a`) && Pathprefix("/\\n") && Query(`a`) && Query(`a`, `b`) && header(`a`, `b`) ;
            TCP  ; HostSNI(`*`) && ALPN(`h2`) ;
            TCP  ; Host(`a`)                  ; unknown matcher 'Host', expected one of ALPN, ClientIP, HostSNI, HostSNIRegexp
            HTTP ; hOst(`a`)                  ; unknown matcher 'hOst'
            HTTP ; Host(`a`, `b`)             ; Host takes one argument, not 2
            HTTP ; Header(`a`)                ; Header takes two arguments, not 1
            HTTP ; Host(``)                   ; Host has an empty argument
            HTTP ; Host(`ä`)                  ; Host is 'ä', expected ASCII
            HTTP ; Path(`a`)                  ; Path is 'a', expected a path
            HTTP ; PathRegexp(`(?=a)`)        ; the regular expression of PathRegexp is wrong
            HTTP ; Host('a')                  ; expected an argument in backticks or double quotes at character 6
            HTTP ; Host("a\\.b")              ; backslashes in double quotes must be doubled
            HTTP ; Host(`a                    ; the backtick is not closed
            HTTP ; Host(`a`) Host(`b`)        ; expected && or || or the end at character 11
            HTTP ; Host(`a`) &&               ; expected a matcher
            HTTP ; (Host(`a`)                 ; expected )
            HTTP ; Host(`a`                   ; expected , or )
            HTTP ; Host `a`)                  ; expected ( after Host
            """)
    void theStrictReadingSaysWhatTraefikWouldRefuse(Protocol protocol, String rule, String fault) {
        if (fault == null) {
            assertThat(Rule.fault(rule, protocol)).isEmpty();
        } else {
            assertThat(Rule.fault(rule, protocol)).get().asString().startsWith(fault);
        }
    }

    @Test
    void nestingIsBoundedAndLengthIsNot() {
        assertThat(Rule.fault("(".repeat(10_000), Protocol.HTTP))
                .get()
                .asString()
                .startsWith("nested too deep");
        assertThat(Rule.fault("(Host(`a`)) || ".repeat(200) + "Host(`a`)", Protocol.HTTP))
                .isEmpty();
    }

    @Test
    void aWildcardAndAnExcludedHostAreNotNamedHosts() {
        Rule rule = Rule.asWritten("(Host(`B.org.`) || Host(`*.a.org`)) && !Host(`c.a.org`)");

        assertThat(rule.hosts()).containsExactly("b.org");
        assertThat(rule.takesUnnamedHosts()).isTrue();
        assertThat(rule.reachOfAnyHost()).isEqualTo(RuleHostCoverage.NOTHING);
        assertThat(Rule.asWritten("Host(`b.org`) && !Path(`/`)").takesUnnamedHosts())
                .isFalse();
    }

    @ParameterizedTest
    @CsvSource({"Host(`a`) && PathRegexp(`b`), false", "Host(`a`) && Method(`GET`), false", "!ClientIP(`::1`), true"})
    void tellsWhetherItLooksAtTheClientsAddress(String text, boolean address) {
        assertThat(Rule.asWritten(text).usesClientIp()).isEqualTo(address);
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
            Host(`a`)                                          ; /
            !Path(`/`)                                         ; /no-such-path-of-anybody
            PathPrefix(`/x`) && Method(`GET`)                  ; /x
            (Path(`/x`) && Method(`GET`)) || PathRegexp(`^/y`) ; /y
            Host(`b`)                                          ;
            """)
    void findsAPathThatItTakesAndPrefersACertainOne(String text, String path) {
        assertThat(Rule.asWritten(text).examplePath("a")).isEqualTo(Optional.ofNullable(path));
    }

    private static String generated(Random random, int depth) {
        List<String> matchers = List.of(
                "Host(`a.org`)",
                "Host(`b.org`)",
                "Host(`*.org`)",
                "HostRegexp(`^a`)",
                "PathPrefix(`/`)",
                "Path(`/x`)",
                "Method(`GET`)");
        return switch (random.nextInt(depth > 3 ? 1 : 4)) {
            case 0 -> matchers.get(random.nextInt(matchers.size()));
            case 1 -> "!(" + generated(random, depth + 1) + ")";
            case 2 -> "(" + generated(random, depth + 1) + " && " + generated(random, depth + 1) + ")";
            default -> "(" + generated(random, depth + 1) + " || " + generated(random, depth + 1) + ")";
        };
    }

    @Property(tries = 1_000)
    void aRestrictedRuleAnswersTheSameForItsHostAndTakesNoOther(@ForAll long seed) {
        Rule rule = Rule.asWritten(generated(new Random(seed), 0));
        if (!rule.mayTake("a.org")) {
            assertThat(rule.examplePath("a.org")).isEmpty();
            return;
        }

        Rule restricted = Rule.asWritten(rule.restrictedTo("a.org").text());

        assertThat(HostPatterns.isRestricted(restricted, new ClaimedHost("a.org")))
                .isTrue();
        assertThat(HostPatterns.isRestricted(restricted, new ClaimedHost("b.org")))
                .isFalse();
        assertThat(restricted.text()).doesNotContain("b.org", "*", "HostRegexp", "PathPrefix");
        for (String path : List.of("/", "/x")) {
            assertThat(restricted.match("a.org", path)).isEqualTo(rule.match("a.org", path));
            assertThat(restricted.match("b.org", path)).isEqualTo(Rule.Match.NO);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "Path(`/hook`),/hook,true",
        "PathRegexp(`^/hook$`),/hook,true",
        "PathPrefix(`/api`),/api,false",
        "Path(`/hook`) || PathPrefix(`/app`),/app,false",
        "!Path(`/hook`),/,false"
    })
    void theExampleIsAnExactPathOnlyIfTheRuleTakesNoOther(String text, String path, boolean exact) {
        assertThat(Rule.asWritten(text).examplePath("a")).contains(path);
        assertThat(Rule.asWritten(text).isExactPath("a", path)).isEqualTo(exact);
    }
}
