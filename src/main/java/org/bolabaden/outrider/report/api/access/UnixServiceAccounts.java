package org.bolabaden.outrider.report.api.access;

import java.util.stream.Stream;

/**
 * Tells service accounts from human users. A reverse proxy that adds nothing to a request is recognised by the owner of
 * its connection, such as the user of nginx, HAProxy or a container.
 */
final class UnixServiceAccounts {
    /** The last uid of system accounts. In the login.defs of Debian, Red Hat and Alpine, human users begin at 1000. */
    private static final int LAST_OF_SYSTEM = 999;

    /** The range of uids that systemd uses for DynamicUser=. */
    private static final int FIRST_DYNAMIC = 61_184;

    private static final int LAST_DYNAMIC = 65_519;

    /**
     * The 16-bit and the 32-bit uid of the account {@code nobody}. The first also stands for users outside this user
     * namespace.
     */
    private static final int NOBODY = 65_534;

    private static final int OLD_NOBODY = -2;

    private UnixServiceAccounts() {}

    /**
     * Returns whether the uid belongs to a service account.
     *
     * @param own the sidecar's own uid, which is exempt because commands in its container run as it too
     * @param ranges the lines of {@code /etc/subuid}, whose ranges are the users inside containers
     */
    static boolean isOne(int uid, int own, Stream<String> ranges) {
        if (uid == 0 || uid == own) {
            return false;
        }
        return (uid >= 1 && uid <= LAST_OF_SYSTEM)
                || (uid >= FIRST_DYNAMIC && uid <= LAST_DYNAMIC)
                || uid == NOBODY
                || uid == OLD_NOBODY
                || ranges.anyMatch(range -> isWithin(uid, range));
    }

    /** Returns whether the uid is within a line of /etc/subuid, which has the form {@code NAME:FIRST:COUNT}. */
    private static boolean isWithin(int uid, String range) {
        String[] parts = range.strip().split(":", -1);
        try {
            long first = Long.parseLong(parts[1]);
            long beyond = first + Long.parseLong(parts[2]);
            long user = Integer.toUnsignedLong(uid);
            return user >= first && user < beyond;
        } catch (NumberFormatException | IndexOutOfBoundsException comment) {
            return false;
        }
    }
}
