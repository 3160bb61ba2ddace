package org.bolabaden.outrider.traefik.model;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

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
            Host(`app.example.org`) && Tomorrow(`x`)                       ; SOME
            Host(`app.example.org`) && (                                   ; SOME
            Host(`other.example.org`) && (                                 ; NOTHING
            """)
    void tellsWhatARuleTakesOfAHost(String rule, Reach expected) {
        assertThat(Rule.readOrGuess(rule).reach("app.example.org")).isEqualTo(expected);
    }
}
