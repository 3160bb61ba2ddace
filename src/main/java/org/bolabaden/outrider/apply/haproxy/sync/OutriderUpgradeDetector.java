package org.bolabaden.outrider.apply.haproxy.sync;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * Detects an upgrade from a release that put dead servers of a user's own haproxy.cfg into maintenance. This release
 * treats maintenance there as the operator's, so at its first start it must know that the maintenance is Outrider's.
 */
public final class OutriderUpgradeDetector {
    private static final String MARK = "maintenance-is-the-operators";
    private static final String NAMES_MARK = "server-names-are-the-users";
    private static final String STATE = "registry";

    private OutriderUpgradeDetector() {}

    /** Returns true if the directory has state but not this release's marker. Call it before writing anything there. */
    public static boolean ranHere(Path stateDirectory) {
        return Files.isDirectory(stateDirectory.resolve(STATE)) && !Files.exists(stateDirectory.resolve(MARK));
    }

    /** Returns true if the last release here ruled every backend whose servers are all named {@code host:port}. */
    static boolean wentByNames(Path stateDirectory) {
        return Files.exists(stateDirectory.resolve(MARK)) && !Files.exists(stateDirectory.resolve(NAMES_MARK));
    }

    /** Writes this release's marker files. If that fails, it is tried again at the next start. */
    public static void mark(Path stateDirectory) {
        try {
            for (String mark : List.of(NAMES_MARK, MARK)) {
                if (Files.isDirectory(stateDirectory) && !Files.exists(stateDirectory.resolve(mark))) {
                    Files.createFile(stateDirectory.resolve(mark));
                }
            }
        } catch (IOException refused) {
            // Go on without the release's marker file. At worst, the next start takes maintenance that an operator
            // set on a server for Outrider's own.
        }
    }
}
