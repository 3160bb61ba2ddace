package org.bolabaden.outrider.support.http;

/** The routes of the HTTP interface that only other sidecars ask, which have an access check of their own. */
public final class PeerRoutes {
    public static final String REPORT = "/api/v1/local";
    public static final String CERTIFICATES = REPORT + "/certificates/";
    public static final String REGISTRY = REPORT + "/registry";

    private PeerRoutes() {}
}
