package org.bolabaden.outrider.support.names;

import java.util.regex.Pattern;

/** The domains that are reserved for private networks, or commonly used in them. */
public final class PrivateNames {
    // RFC 8375, and RFC 6762 with its appendix G.
    private static final Pattern PRIVATE_NAME =
            Pattern.compile("(?i)(.+[.])?home[.]arpa|.+[.](internal|local|localdomain|lan|home|corp|intranet|private)");

    private PrivateNames() {}

    public static boolean isPrivateName(String host) {
        return PRIVATE_NAME.matcher(host).matches();
    }
}
