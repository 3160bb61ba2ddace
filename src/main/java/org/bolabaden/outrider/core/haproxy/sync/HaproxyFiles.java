package org.bolabaden.outrider.core.haproxy.sync;

import org.bolabaden.outrider.core.haproxy.desired.HaproxyCheckTimings;
import org.bolabaden.outrider.core.haproxy.desired.UserHaproxyConfig;
import org.bolabaden.outrider.core.haproxy.socket.ServerRef;

/**
 * Who has written the running HAProxy's files, and what the user's say. Immutable.
 *
 * @param rendered whether a file may come from a template; {@code disabled} in it is then our verdict
 */
record HaproxyFiles(boolean rendered, HaproxyCheckTimings timings) {
    UserHaproxyConfig ofUser() {
        return timings.files();
    }

    /** Returns true if the server's backend may come from a template. */
    boolean isRendered(ServerRef server) {
        return rendered && !ofUser().has(server.backend());
    }
}
