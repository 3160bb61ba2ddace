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

/** A change of the nodes restarts Traefik only if it changes whom Traefik trusts, and the command says so first. */
@Tag("slow")
class TraefikRestartsTest {
    private static final String CHANGE = """
            HERE=helm-free-deploy
            for part in messages settings files merge containers fleet/members; do . $HERE/lib/$part.sh; done
            SETTINGS=([NODE]=one [NODES]="one=10.8.0.1 two=10.8.0.2" [PROFILES]=edge [BOLABADEN_ETC]=$DIR [BOLABADEN_STATE]=$DIR)
            WRITE=yes MEMBERS=one=10.8.0.1
            outrider_alone() { "$OUTRIDER" "$@"; }
            outrider_on() { "$OUTRIDER" node "${@:2}" </dev/null; }
            has_outrider() { true; }
            install_file() {
                printf 'entryPoints:\\n  web:\\n    proxyProtocol:\\n      trustedIPs:\\n        @TRUSTED_NODES@\\n' |
                    put_merged none "$DIR/traefik/traefik.yml"
            }
            install_file
            echo "        - $OWN" >>"$DIR/traefik/traefik.yml"
            install_file
            rm "$(unfinished)"
            TOUCHED=()
            eval "$MEANWHILE"
            say_traefik_restarts "$ADDED" "$REMOVED"
            SETTINGS[NODES]="${SETTINGS[NODES]/two=${REMOVED:-none}/} ${ADDED:+new=$ADDED}"
            install_file
            grep -qF "$ADDED" "$DIR/traefik/traefik.yml"
            PLANNED[traefik]=leave
            plan_reloads
            echo "${PLANNED[traefik]}"
            """;

    @TempDir
    Path directory;

    private String change(String own, String added, String removed, String meanwhile) {
        return Bootstrapped.script(
                        List.of("bash", "-euo", "pipefail", "-c", CHANGE),
                        Map.of(
                                "DIR",
                                directory.toString(),
                                "OUTRIDER",
                                InProcessOutrider.PATH,
                                "OWN",
                                own,
                                "ADDED",
                                added,
                                "REMOVED",
                                removed,
                                "MEANWHILE",
                                meanwhile))
                .said();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            192.0.2.1   | 10.8.0.3 | ''       | restart
            10.8.0.0/24 | 10.8.0.3 | ''       | leave
            192.0.2.1   | ''       | 10.8.0.2 | restart
            10.0.0.0/8  | ''       | 10.8.0.2 | leave
            """)
    void whatIsSaidIsDone(String own, String added, String removed, String planned) {
        String said = change(own, added, removed, "");

        assertThat(said.lines()).last().isEqualTo(planned);
        assertThat(said.contains("restart Traefik for that on one")).as(said).isEqualTo(planned.equals("restart"));
    }

    @Test
    void aRangeThatTraefikHasNotLoadedSparesNothing() {
        String said = change("192.0.2.1", "10.8.0.3", "", "sed -i 's,192.0.2.1,10.8.0.0/24,' $DIR/traefik/traefik.yml");

        assertThat(said).contains("restart Traefik for that on one");
        assertThat(said.lines()).last().isEqualTo("restart");
    }
}
