package org.bolabaden.outrider.core.health.probe.engine;

import java.io.IOException;
import java.net.Inet6Address;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import org.bolabaden.outrider.core.health.probe.socket.CheckSocket;

/** The header that a check sends first to a backend that expects the PROXY protocol, as HAProxy's own checks do. */
final class ProxyProtocolHeader {
    // The version 2 header: the signature, and the command LOCAL without addresses.
    private static final String BINARY = "\r\n\r\n\0\r\nQUIT\n \0\0\0";

    private ProxyProtocolHeader() {}

    /** Sends the PROXY header. The connection must be new, so that the header fits its buffer. */
    static void send(int version, CheckSocket stream, InetSocketAddress peer) throws IOException {
        ByteBuffer header = StandardCharsets.US_ASCII.encode(version == 2 ? BINARY : line(stream.localAddress(), peer));
        stream.write(header);
        if (header.hasRemaining()) {
            throw new IOException("the PROXY protocol header could not be written to the socket in full");
        }
    }

    // The version 1 header gives real addresses, because not every server accepts UNKNOWN.
    private static String line(InetSocketAddress from, InetSocketAddress to) {
        return "PROXY " + (to.getAddress() instanceof Inet6Address ? "TCP6 " : "TCP4 ") + plain(from) + " " + plain(to)
                + " " + from.getPort() + " " + to.getPort() + "\r\n";
    }

    private static String plain(InetSocketAddress address) {
        return address.getAddress().getHostAddress().replaceFirst("%.*", "");
    }
}
