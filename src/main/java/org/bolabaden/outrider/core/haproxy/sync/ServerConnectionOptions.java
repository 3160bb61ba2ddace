package org.bolabaden.outrider.core.haproxy.sync;

import org.bolabaden.outrider.core.haproxy.socket.ServerOptions;

/** The connection options for a server that must be added to HAProxy, and whether they are certain. */
sealed interface ServerConnectionOptions {
    /** Returns the options that the server's line would have in haproxy.cfg, as far as they are known. */
    ServerOptions options();

    /** The server is reached like its neighbours, so it can be added at run time. */
    record LikeNeighbours(ServerOptions options) implements ServerConnectionOptions {}

    /**
     * The server may need other options than its neighbours, so the operator must write it into haproxy.cfg.
     *
     * @param why what is uncertain
     */
    record Unknown(String why, ServerOptions options) implements ServerConnectionOptions {}
}
