package org.bolabaden.outrider.oracle.exposure;

import java.util.List;
import java.util.stream.Stream;
import org.bolabaden.outrider.endtoend.rig.AuthServer;

/** What a copy's labels may put before it. */
enum Middleware {
    PASSWORD("basicAuth: {users: ['" + AuthServer.BASIC_USER + "']}"),
    SESSION("forwardAuth: {address: '" + AuthServer.STRICT + "'}"),
    SESSION_OR_LAN("forwardAuth: {address: '" + AuthServer.SPARES_LAN + "'}"),
    LAN("ipAllowList: {sourceRange: [10.0.0.0/8]}"),
    LAN_AND_STRANGER("ipAllowList: {sourceRange: [10.0.0.0/8, 198.51.100.0/24]}"),
    COMPRESS("compress: {}"),
    FRAME_DENY("headers: {frameDeny: true}");

    static final List<Middleware> HARMLESS = List.of(COMPRESS, FRAME_DENY);

    static final List<Middleware> ACCESS_CONTROLS =
            Stream.of(values()).filter(Middleware::controlsAccess).toList();

    private final String definition;

    Middleware(String definition) {
        this.definition = definition;
    }

    String definition() {
        return definition;
    }

    boolean controlsAccess() {
        return !HARMLESS.contains(this);
    }

    /** Whether it refuses at least the clients whom the other refuses, as its definition shows. */
    boolean covers(Middleware other) {
        return this == other || (this == LAN && other == LAN_AND_STRANGER);
    }

    /** A forward auth is told the client's address too. */
    boolean seesTheAddress() {
        return controlsAccess() && this != PASSWORD;
    }
}
