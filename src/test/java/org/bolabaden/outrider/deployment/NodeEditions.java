package org.bolabaden.outrider.deployment;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/**
 * Runs the steps of {@code outrider apply} that need no other host, on a node that the installer has written below a
 * directory.
 */
record NodeEditions(Path root) {
    private static final String PRELUDE = """
            HERE=$PWD/helm-free-deploy
            eval "$(sed -n '/^for part in /,/^done/p' $HERE/apply.sh)"
            ETC=$NODE_ROOT/etc/bolabaden STATE=$NODE_ROOT/var/lib/bolabaden WORK=$(mktemp -d -p $NODE_ROOT)
            settle $ETC/node.env no
            SETTINGS[BOLABADEN_ETC]=$ETC SETTINGS[BOLABADEN_STATE]=$STATE OTHER=$WORK/nodes/node2.example.org
            outrider_on() { "$OUTRIDER" node "${@:2}" </dev/null; }
            begin_editions() { write_plans && store_history $WORK/here/history; }
            copy_as_other_node() { mkdir -p $OTHER && cp -a $WORK/here/{present,made,editions,facts} $OTHER; }
            """;

    static NodeEditions installedIn(Path root) {
        Bootstrapped.in(root, Map.of("PROFILES", "edge"));
        return new NodeEditions(root);
    }

    /**
     * Returns what the script prints. It has {@code $ETC}, {@code $STATE}, a new {@code $WORK}, and the functions of
     * apply.sh.
     */
    String run(String script) {
        Bootstrapped.Ended ended = Bootstrapped.script(
                List.of("bash", "-euo", "pipefail", "-c", PRELUDE + script),
                Map.of("NODE_ROOT", root.toString(), "OUTRIDER", InProcessOutrider.PATH));
        ended.assertExit(0);
        return ended.said().strip();
    }
}
