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

/** The installer calls a host without a public address public only if its owner says so. */
@Tag("slow")
class PublicOrPrivateNodeTest {
    private static final String ADD = """
            HERE=helm-free-deploy
            for part in messages settings fleet/members fleet/add; do . $HERE/lib/$part.sh; done
            declare -A HOST=([ipv4]=$ADDRESSES)
            NEW=([NODE]=new [DNS]=cloudflare)
            if [ -n "$OPTION" ]; then NEW[${OPTION%=*}]=${OPTION#*=}; fi
            ask_whether_public
            echo
            echo "$(if joins_as_private; then echo private; else echo public; fi) ${NEW[DNS]}"
            """;

    /** Runs the words on a terminal, and types the answer there. */
    private static final String TYPE = "script -qec \"$1\" /dev/null <<<\"$0\"";

    @TempDir
    Path root;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            10.8.0.9             | ''                         | '' | true  | private none
            10.8.0.9             | ''                         | y  | true  | public cloudflare
            10.8.0.9 203.0.113.9 | ''                         | '' | false | public cloudflare
            10.8.0.9             | PUBLIC=yes                 | '' | false | public cloudflare
            10.8.0.9             | PUBLIC_ADDRESS=203.0.113.9 | '' | false | public cloudflare
            10.8.0.9 203.0.113.9 | PUBLIC=no                  | y  | false | private none
            """)
    void anAddedHostInheritsThePublicRecordsOnlyIfItIsPublic(
            String addresses, String option, String answer, boolean asks, String outcome) {
        String said = Bootstrapped.script(
                        List.of("bash", "-c", TYPE, answer, "bash -euo pipefail -c \"$ADD\""),
                        Map.of("ADD", ADD, "ADDRESSES", addresses, "OPTION", option))
                .said();

        assertThat(said.lines()).last().isEqualTo(outcome);
        assertThat(said.contains("new has no public address")).as(said).isEqualTo(asks);
    }

    @Test
    void theFirstHostIsAskedAndItsAnswerGoesIntoWatcherYaml() {
        String bootstrap = "helm-free-deploy/bootstrap.sh --root " + root
                + " --domain example.org --email admin@example.org --name node1 --address 10.8.0.1";

        assertThat(Bootstrapped.script(List.of("bash", "-c", TYPE, "y", bootstrap), Map.of())
                        .said())
                .contains("node1 has no public address");
        assertThat(Bootstrapped.at(root).etc().resolve("watcher.yaml"))
                .content()
                .contains("\npublic: true\n");
    }

    @Test
    void aHostThatCannotBeAskedStaysPrivateUntilItsOwnerGivesTheOption() {
        Path watcher = Bootstrapped.first(root, Map.of()).etc().resolve("watcher.yaml");
        assertThat(watcher).content().doesNotContain("\npublic:");

        Bootstrapped.run(root, Map.of(), "--public");

        assertThat(watcher).content().containsOnlyOnce("\npublic: true\n");
    }
}
