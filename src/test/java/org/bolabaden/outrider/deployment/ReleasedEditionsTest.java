package org.bolabaden.outrider.deployment;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import org.bolabaden.outrider.released.Released;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Today's {@code outrider apply} takes the editions of a release as its merge bases. The second has changed a rate
 * limit and a secret.
 */
@Tag("slow")
class ReleasedEditionsTest {
    @TempDir
    Path root;

    static List<Path> releases() {
        return Released.releasesWith("apply");
    }

    private NodeEditions upgraded(Path release) {
        NodeEditions node = NodeEditions.installedIn(root);
        node.run("""
                cp -r '%1$s/etc/.' $ETC
                find '%1$s' -mindepth 1 -maxdepth 1 ! -name etc -exec cp -r -t $STATE/made {} +
                """.formatted(release.resolve("apply").toAbsolutePath()));
        return node;
    }

    @ParameterizedTest
    @MethodSource("releases")
    void unchangedFilesAreTheNewestEditionAndAnEditFollowsIt(Path release) {
        NodeEditions node = upgraded(release);
        List<String> recorded = node.run("editions").lines().toList();
        String begin = "read_own_settings && begin_editions && editions";

        assertThat(recorded)
                .filteredOn(line -> line.endsWith("\ttraefik/users"))
                .hasSize(2);
        assertThat(node.run(begin).lines()).isEqualTo(recorded);
        assertThat(node.run("echo ann:third >$ETC/traefik/users; " + begin).lines())
                .hasSize(recorded.size() + 1)
                .containsAll(recorded)
                .first()
                .asString()
                .matches("00000003-\\w+\t00000002-\\w+\ttraefik/users");
    }

    @ParameterizedTest
    @MethodSource("releases")
    void aNodeThatMissedTheSecondEditionGetsItAndKeepsItsOwnEdit(Path release) {
        String planned = upgraded(release).run("""
                read_own_settings
                login=traefik/dynamic/login.yaml
                copy_as_other_node
                sed -i /^00000002/d $OTHER/editions
                { echo '# Theirs.'; cat $STATE/made/*/00000001-*/$login; } >$OTHER/present/$login
                echo ann:first >$OTHER/present/traefik/users

                prepare_plan $OTHER
                write_plans $OTHER
                grep -e $login -e users $OTHER/plan
                cat $OTHER/merged/{$login,traefik/users}
                """);

        assertThat(planned)
                .contains("change traefik/dynamic/login.yaml", "change traefik/users")
                .contains("# Theirs.", "average: 20", "ann:second")
                .doesNotContain("conflict");
    }

    @Test
    void aDeletionStaysAlthoughTheNewestEditionOfAllFilesLacksTheFile() {
        String planned = upgraded(Released.release("19d3e08")).run("""
                login=traefik/dynamic/login.yaml
                cp -r $STATE/made/editions/{00000002-*,00000003-0}
                rm $STATE/made/editions/00000003-0/$login
                read_own_settings
                copy_as_other_node
                rm $OTHER/present/$login

                prepare_plan $OTHER
                write_plans $OTHER
                grep $login $OTHER/plan
                """);

        assertThat(planned).isEqualTo("keep traefik/dynamic/login.yaml");
    }
}
