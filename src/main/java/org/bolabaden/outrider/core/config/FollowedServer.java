package org.bolabaden.outrider.core.config;

/**
 * The server of a followed HAProxy that a backend stands for.
 *
 * @param backend the name of HAProxy's backend
 * @param paused whether it is drained or in maintenance in HAProxy, so that its absence is planned
 * @param unused whether HAProxy sends no clients to {@code backend}, so that a failure of this server raises no alert
 */
public record FollowedServer(
        String backend, String name, boolean backup, boolean paused, boolean unused, Checking checking) {
    /** Returns the name as HAProxy's commands and log have it: {@code backend/server}. */
    public String fullName() {
        return backend + "/" + name;
    }

    /** When Outrider checks the server. */
    public enum Checking {
        /** services.yaml has the check or the Sentinels, so the server is checked like any written backend. */
        AS_WRITTEN,
        /** The check is that of haproxy.cfg, or a connection to a web server. It runs at each interval. */
        REGULARLY,
        /** A bare connection may count against this host, so it is made only after one of HAProxy's has failed. */
        IN_DOUBT
    }
}
