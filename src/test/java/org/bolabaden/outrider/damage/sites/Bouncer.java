package org.bolabaden.outrider.damage.sites;

import java.net.Socket;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.bolabaden.outrider.endtoend.rig.HttpMessage;
import org.bolabaden.outrider.endtoend.rig.Source;
import org.bolabaden.outrider.endtoend.rig.WebServer;

/**
 * A forwardAuth server on each node that lets all clients pass but the banned one, until it has lost its API for a
 * site.
 */
final class Bouncer implements WebServer.Handler {
    static final int PORT = 9092;
    static final Source BANNED = Source.CDN;

    private final Set<String> refusing = ConcurrentHashMap.newKeySet();

    void refuseAll(String host, boolean refuses) {
        if (refuses) {
            refusing.add(host);
        } else {
            refusing.remove(host);
        }
    }

    @Override
    public HttpMessage answer(HttpMessage request, Socket connection) {
        boolean refused = refusing.stream().anyMatch(request.header("X-Forwarded-Host")::startsWith)
                || request.header("X-Forwarded-For").contains(BANNED.address());
        return HttpMessage.answer(refused ? 403 : 200, Map.of(), "");
    }
}
