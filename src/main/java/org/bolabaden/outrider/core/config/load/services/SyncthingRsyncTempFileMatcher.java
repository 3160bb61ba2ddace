package org.bolabaden.outrider.core.config.load.services;

import java.util.regex.Pattern;

/** Recognises the temporary files and conflict copies of Syncthing and rsync by their names. */
public final class SyncthingRsyncTempFileMatcher {
    private static final String CONFLICT = ".sync-conflict-";
    // Matches unfinished transfers: ".syncthing.NAME.tmp", on Windows "~syncthing~NAME.tmp", and rsync's
    // ".NAME.XXXXXX".
    private static final Pattern UNFINISHED =
            Pattern.compile("\\.syncthing\\..*\\.tmp|~syncthing~.*\\.tmp|\\..+\\.[A-Za-z0-9]{6}");

    private SyncthingRsyncTempFileMatcher() {}

    /** Returns whether the file is a conflict copy, which Syncthing makes when two nodes change the same file. */
    public static boolean isConflict(String name) {
        return name.contains(CONFLICT);
    }

    /** Returns whether the file is a conflict copy or an unfinished transfer, and so not part of the registry. */
    static boolean isTemporary(String name) {
        return isConflict(name) || UNFINISHED.matcher(name).matches();
    }
}
