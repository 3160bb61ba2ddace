package org.bolabaden.outrider.features.fleet.discovery.connectivity;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HexFormat;
import java.util.Optional;
import java.util.regex.Pattern;
import org.bolabaden.outrider.core.config.routes.HopBackendNames;
import org.bolabaden.outrider.core.config.routes.HopHeaders;
import org.bolabaden.outrider.features.fleet.traefik.HopProbeRouters;
import org.bolabaden.outrider.support.names.Endpoint;

/**
 * Sends one probe to a proxy on a connection of its own, and judges only the first bytes of the response. Blocks for 4
 * s at most.
 */
public final class ProxyResponseProbe {
    static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(1);
    static final Duration RESPONSE_TIMEOUT = Duration.ofSeconds(3);

    private static final int STATUS_LINE = "HTTP/1.1 204".length();
    private static final Pattern STATUS = Pattern.compile("HTTP/1[.][01] [0-9]{3}");
    private static final int TLS_ALERT = 21;
    private static final int TLS_HANDSHAKE = 22;

    /** How a proxy answered a TLS ClientHello. */
    enum Reply {
        /** The proxy answered with TLS, so none of Outrider's test routers took the connection. */
        TLS,
        /** The response was HTTP: the ClientHello went to HAProxy, or the PROXY header before it was not understood. */
        HTTP,
        /** The connection was closed without a response. */
        CLOSED,
        /** The proxy took no connection, or did not answer in time. */
        NONE
    }

    private ProxyResponseProbe() {}

    /** Sends a TLS ClientHello with that server name. */
    static Reply sendHello(Endpoint address, String serverName) {
        return reply(exchange(address, hello(serverName)));
    }

    /** Sends a TLS ClientHello after a PROXY header with that source, an IPv4 address. */
    static Reply sendHelloAs(String source, Endpoint address, String serverName) {
        byte[] from = InetAddress.ofLiteral(source).getAddress();
        byte[] hello = hello(serverName);
        // A PROXY header of version 2 begins with the signature, "PROXY", "TCP over IPv4", and the length of the
        // addresses and ports.
        byte[] header = HexFormat.of().parseHex("0d0a0d0a000d0a515549540a" + "21" + "11" + "000c");
        ByteBuffer all = ByteBuffer.allocate(header.length + 2 * (from.length + Short.BYTES) + hello.length);
        all.put(header)
                .put(from)
                .put(from)
                .putShort((short) 1)
                .putShort((short) address.port())
                .put(hello);
        return reply(exchange(address, all.array()));
    }

    /**
     * The status with which HAProxy's listener answers a request with that {@link HopBackendNames#HEADER}; 0 if it does
     * not answer.
     */
    static int status(Endpoint listener, String to) {
        String request = "GET / HTTP/1.1\r\nHost: " + HopProbeRouters.ENTRY_POINT_TEST + "\r\n"
                + HopBackendNames.HEADER
                + ": " + to
                + "\r\nX-Forwarded-For: " + HopProbeRouters.MADE_UP + "\r\n" + HopHeaders.HEADER
                + ": "
                + HopHeaders.LAST
                + "\r\nConnection: close\r\n\r\n";
        return exchange(listener, request.getBytes(StandardCharsets.US_ASCII))
                .map(bytes -> new String(bytes, StandardCharsets.US_ASCII))
                .filter(line -> STATUS.matcher(line).matches())
                .map(line -> Integer.parseInt(line.substring(line.indexOf(' ') + 1)))
                .orElse(0);
    }

    private static Reply reply(Optional<byte[]> response) {
        return response.map(bytes -> bytes.length == 0 ? Reply.CLOSED : isTls(bytes[0]) ? Reply.TLS : Reply.HTTP)
                .orElse(Reply.NONE);
    }

    private static boolean isTls(int first) {
        return first == TLS_ALERT || first == TLS_HANDSHAKE;
    }

    /**
     * Sends the bytes and returns the beginning of the response. That has no bytes if the connection was closed, and is
     * empty if there was no connection or no response.
     */
    private static Optional<byte[]> exchange(Endpoint address, byte[] request) {
        try (Socket socket = new Socket(java.net.Proxy.NO_PROXY)) {
            socket.connect(new InetSocketAddress(address.host(), address.port()), (int) CONNECT_TIMEOUT.toMillis());
            socket.setSoTimeout((int) RESPONSE_TIMEOUT.toMillis());
            return Optional.of(response(socket, request));
        } catch (IOException unanswered) {
            return Optional.empty();
        }
    }

    private static byte[] response(Socket socket, byte[] request) throws IOException {
        byte[] beginning = {};
        try {
            socket.getOutputStream().write(request);
            // Every TLS response ends the handshake, so this read ends even if the response is short.
            beginning = socket.getInputStream().readNBytes(STATUS_LINE);
            // The rest of the response is read, because unread bytes would reset the connection and Traefik logs that.
            socket.shutdownOutput();
            var _ = socket.getInputStream().skip(1 << 16);
        } catch (SocketException reset) {
            // After a reset, the bytes that were read until then are the response.
        }
        return beginning;
    }

    /**
     * A ClientHello (RFC 5246, 7.4.1.2) with that server name, and with the null cipher as its only offer. Every server
     * refuses it with an alert, so it costs no signature and needs no certificate.
     */
    public static byte[] hello(String serverName) {
        byte[] name = serverName.getBytes(StandardCharsets.US_ASCII);
        HexFormat hex = HexFormat.of();
        String extension = "0000" + sized(sized("00" + sized(hex.formatHex(name))));
        String body = "0303" + "00".repeat(32) + "00" + sized("0000") + "0100" + sized(extension);
        return hex.parseHex("160301" + sized("0100" + sized(body)));
    }

    /** Prefixes bytes in hexadecimal with their count, which takes two bytes. */
    private static String sized(String bytes) {
        return HexFormat.of().toHexDigits((short) (bytes.length() / 2)) + bytes;
    }
}
