package org.bolabaden.outrider.endtoend.rig;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.net.Socket;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Base64;
import java.util.Map;

/**
 * An application that takes any upgrade and then sends back each byte. To any other request it answers with a digest of
 * the body.
 */
public final class StreamApplication implements WebServer.Handler {
    public static final int PORT = 9200;
    private static final String WEBSOCKET_GUID = "258EAFA5-E914-47DA-95CA-C5AB0DC85B11";

    @Override
    public HttpMessage answer(HttpMessage request, Socket connection) {
        if (!request.header("Upgrade").isEmpty()) {
            echo(request, connection);
        }
        String body =
                "digest=%s\nx-forwarded-for=%s\n".formatted(digest(request.body()), request.header("X-Forwarded-For"));
        return HttpMessage.answer(200, Map.of(), body);
    }

    private static void echo(HttpMessage request, Socket connection) {
        String key = request.header("Sec-WebSocket-Key");
        String head =
                "HTTP/1.1 101 Switching Protocols\r\nConnection: Upgrade\r\nUpgrade: %s\r\nSeen-Visitor: %s\r\n%s\r\n"
                        .formatted(
                                request.header("Upgrade"),
                                request.header("X-Forwarded-For"),
                                key.isEmpty() ? "" : "Sec-WebSocket-Accept: " + digest(key + WEBSOCKET_GUID) + "\r\n");
        try (connection) {
            connection.getOutputStream().write(head.getBytes(UTF_8));
            connection.getInputStream().transferTo(connection.getOutputStream());
        } catch (IOException gone) {
            // The client closed its connection.
        }
    }

    /** SHA-1 in Base64, as the handshake of WebSocket has it. */
    public static String digest(String text) {
        try {
            return Base64.getEncoder()
                    .encodeToString(MessageDigest.getInstance("SHA-1").digest(text.getBytes(UTF_8)));
        } catch (NoSuchAlgorithmException impossible) {
            throw new IllegalStateException(impossible);
        }
    }
}
