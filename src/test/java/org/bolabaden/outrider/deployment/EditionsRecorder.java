package org.bolabaden.outrider.deployment;

import java.nio.file.Path;
import org.bolabaden.outrider.released.Released;
import org.bolabaden.outrider.released.ReleasedProgram;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Records the editions of a node that has applied two edits, with the node's shared files, for
 * {@link ReleasedEditionsTest}. It uses the checkout's scripts, so it is run by hand at the release's commit.
 */
class EditionsRecorder {
    @Test
    void record(@TempDir Path root) {
        Path record = Released.release(ReleasedProgram.COMMIT).resolve("apply").toAbsolutePath();

        NodeEditions.installedIn(root).run("""
                cat >$ETC/traefik/dynamic/login.yaml <<'END'
                http:
                  middlewares:
                    login: {basicAuth: {usersFile: /etc/traefik/users}}
                    limit: {rateLimit: {average: 10}}
                END
                echo ann:first >$ETC/traefik/users
                read_own_settings && begin_editions

                sed -i 's/average: 10/average: 20/' $ETC/traefik/dynamic/login.yaml
                echo ann:second >$ETC/traefik/users
                read_own_settings && begin_editions

                mkdir -p '%1$s'
                cp -r "$(history_home)" '%1$s/history'
                cp -r $WORK/here/next '%1$s/etc'
                """.formatted(record));
    }
}
