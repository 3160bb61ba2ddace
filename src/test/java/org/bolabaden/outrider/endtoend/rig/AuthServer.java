package org.bolabaden.outrider.endtoend.rig;

import java.net.Socket;
import java.util.Map;

/**
 * A server for Traefik's forwardAuth, on each node. It lets in the cookie {@link #SESSION}. At {@link #SPARES_LAN} it
 * also lets in private addresses, and takes the first of {@code X-Forwarded-For} for the client's, as such servers do.
 */
public final class AuthServer implements WebServer.Handler {
    public static final String STRICT = "http://127.0.0.1:9091/strict";
    public static final String SPARES_LAN = "http://127.0.0.1:9091/spares-lan";
    public static final String SESSION = "session=ann";

    /** A user for basicAuth, and the value of {@code Authorization} that logs her in. */
    public static final String BASIC_USER = "ann:{SHA}W6ph5Mm5Pz8GgiULbPgzG37mj9g=";

    public static final String BASIC_LOGIN = "Basic YW5uOnBhc3N3b3Jk";

    public static final int PORT = 9091;

    @Override
    public HttpMessage answer(HttpMessage request, Socket connection) {
        if (request.header("Cookie").contains(SESSION)) {
            return HttpMessage.answer(200, Map.of("Remote-User", "ann"), "");
        }
        boolean spared = request.path().startsWith("/spares-lan")
                && request.header("X-Forwarded-For").matches("(10|127|192\\.168|172\\.18)\\..*");
        return HttpMessage.answer(spared ? 200 : 401, Map.of(), spared ? "" : "log in\n");
    }
}
