package org.bolabaden.outrider.support.observe;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What programs say stays as useful as it was, but for the secrets in it. */
class ProgramOutputRedactorTest {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "[ALERT] (12345) : config : parsing [/etc/haproxy/conf.d/haproxy-tcp.cfg:6]: unknown keyword 'bogus' in 'global' section",
                "fatal: repository 'https://git.example.org/infra/registry.git/' not found",
                "git@git.example.org: Permission denied (publickey,password).",
                "remote: Support for password authentication was removed on August 13, 2021.",
                "syntax error: unexpected token: '}'",
                "CRITICAL - 10.8.0.1: rta nan, lost 100%",
                "/tmp/junit-7314190468421845997/out.cfg: line 12: expected ';'"
            })
    void whatIsWrongIsStillTold(String line) {
        assertThat(ProgramOutputRedactor.ofAny().shown(line)).isEqualTo(line);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "fatal: unable to access 'https://me:pa/ss@git.example.org/a.git/': no|fatal: unable to access 'https://git.example.org/a.git/': no",
                "GET https://example.org/a?key=swordfish failed|GET https://example.org/a failed",
                "remote: bad ghp_16C7e42F292c6912E7710c838347Ae178B4a!|remote: bad ghp_…!",
                "password: correct horse battery staple|password: …",
                "API_TOKEN=swordfish, ignored|API_TOKEN=…",
                "{\"api_key\": \"correct horse\", \"code\": 5}|{\"api_key\": …, \"code\": 5}"
            })
    void whatMayBeASecretIsNot(String line, String shown) {
        assertThat(ProgramOutputRedactor.ofAny().shown(line)).isEqualTo(shown);
    }

    @Test
    void aSecretOfTheJudgedFileIsHiddenWhereverItIsSaid() {
        ProgramOutputRedactor said = ProgramOutputRedactor.about("""
                userlist admins
                  user ops insecure-password swordfish   # a token would be better
                listen stats
                  stats auth admin:walrus-otter
                  http-request set-header Authorization "Basic marzipan=="
                """);

        assertThat(said.shown("unknown keyword 'swordfish' in 'userlist admins'"))
                .isEqualTo("unknown keyword '…' in 'userlist admins'");
        assertThat(said.shown("'auth' expects 'admin:walrus-otter', better")).isEqualTo("'auth' expects '…', better");
        assertThat(said.shown("walrus-otter marzipan==")).isEqualTo("… …");
    }

    @Test
    void aLineWithoutEndCostsNoTime() {
        for (String piece : List.of("a", "://", "password", "x=", "aB1")) {
            assertThat(ProgramOutputRedactor.about(piece.repeat(100_000)).shown(piece.repeat(100_000)))
                    .hasSizeLessThan(1_100);
        }
    }
}
