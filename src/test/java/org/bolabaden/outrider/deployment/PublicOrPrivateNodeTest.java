package org.bolabaden.outrider.deployment;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The installer asks on every host whether the internet reaches it, and has no default answer. */
@Tag("slow")
class PublicOrPrivateNodeTest {
    private static final String QUESTION = "Does the internet reach";
    private static final String ADD = """
        HERE=helm-free-deploy
        for part in messages settings fleet/members fleet/add; do . $HERE/lib/$part.sh; done
        NEW=([NODE]=new [DNS]=cloudflare)
        if [ -n "$OPTION" ]; then NEW[${OPTION%=*}]=${OPTION#*=}; fi
        settle_new_public
        echo
        echo "${NEW[PUBLIC]} ${NEW[DNS]}"
        """;

    /** Runs the words on a terminal, and types the answers there. A semicolon ends each. */
    private static final String TYPE = "tr ';' '\\n' <<<\"$0\" | script -qec \"$1\" /dev/null";

    @TempDir
    Path root;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        ''                         | n        | 1 | no none
        ''                         | ;maybe;y | 3 | yes cloudflare
        PUBLIC_ADDRESS=203.0.113.9 | No       | 1 | no cloudflare
        PUBLIC=yes                 | n        | 0 | yes cloudflare
        PUBLIC=no                  | y        | 0 | no none
        """)
    void anAddedHostIsAskedUntilItsOwnerAnswers(String option, String answers, int questions, String outcome) {
        String said = Bootstrapped.script(
                        List.of("bash", "-c", TYPE, answers, "bash -euo pipefail -c \"$ADD\""),
                        Map.of("ADD", ADD, "OPTION", option))
                .said();

        assertThat(said.lines()).last().isEqualTo(outcome);
        assertThat(said.split(QUESTION, -1)).as(said).hasSize(questions + 1);
    }

    @Test
    void theFirstHostIsAskedAndItsAnswerGoesIntoWatcherYaml() {
        assertThat(Bootstrapped.script(List.of("bash", "-c", TYPE, "n", bootstrap()), Map.of())
                        .said())
                .contains(QUESTION + " node1");
        assertThat(Bootstrapped.at(root).etc().resolve("watcher.yaml"))
                .content()
                .containsOnlyOnce("\npublic: false\n");
    }

    @Test
    void withoutATerminalBothNeedTheOptionWhateverTheAddressIs() {
        for (String script : List.of(ADD, bootstrap() + " --public-address 203.0.113.9")) {
            Bootstrapped.Ended ended = Bootstrapped.script(
                    List.of("bash", "-euo", "pipefail", "-c", script),
                    Map.of("OPTION", "PUBLIC_ADDRESS=203.0.113.9", "CF_DNS_API_TOKEN", "secret"));

            ended.assertExit(2);
            assertThat(ended.said()).contains(QUESTION, "--public", "--private").hasLineCount(1);
        }
        assertThat(root).isEmptyDirectory();
    }

    private String bootstrap() {
        return "helm-free-deploy/bootstrap.sh --root " + root
                + " --domain example.org --email admin@example.org --name node1 --address 10.8.0.1";
    }
}
