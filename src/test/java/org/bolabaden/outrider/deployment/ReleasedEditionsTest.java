package org.bolabaden.outrider.deployment;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import org.bolabaden.outrider.released.Released;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Today's {@code outrider apply} takes the editions of a release as its merge bases. The second has changed a rate limit and a secret. */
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
                cp -r '%1$s/editions' $STATE/made/editions
                """.formatted(release.resolve("apply").toAbsolutePath()));
        return node;
    }

    @ParameterizedTest
    @MethodSource("releases")
    void unchangedFilesAreTheNewestEditionAndAnEditFollowsIt(Path release) {
        NodeEditions node = upgraded(release);
        List<String> recorded = node.run("editions").lines().toList();
        String begin = "read_own_settings && begin_edition && echo $EDITION";

        assertThat(recorded).hasSize(2).endsWith(node.run(begin));
        String next = node.run("echo ann:third >$ETC/traefik/users; " + begin);
        assertThat(node.run("editions").lines()).containsExactly(recorded.getFirst(), recorded.getLast(), next);
    }

    @ParameterizedTest
    @MethodSource("releases")
    void aNodeThatMissedTheSecondEditionGetsItAndKeepsItsOwnEdit(Path release) {
        String planned = upgraded(release).run("""
                read_own_settings
                other=$WORK/nodes/node2.example.org login=traefik/dynamic/login.yaml
                mkdir $WORK/nodes && cp -a $WORK/here $other
                sed -i 2d $other/editions
                { echo '# Theirs.'; cat "$(editions_home)/$(<$other/editions)/$login"; } >$other/present/$login
                echo ann:first >$other/present/traefik/users
                cp -a $other/present/. $other/merged

                make_base $other
                plan_file $other $login
                plan_file $other traefik/users
                cat $other/merged/{$login,traefik/users}
                """);

        assertThat(planned)
                .contains("change traefik/dynamic/login.yaml", "change traefik/users")
                .contains("# Theirs.", "average: 20", "ann:second")
                .doesNotContain("conflict");
    }
}
