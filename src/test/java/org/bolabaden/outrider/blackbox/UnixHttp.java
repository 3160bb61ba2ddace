package org.bolabaden.outrider.blackbox;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;

/** What a sidecar answers on its own socket. */
final class UnixHttp {
    private UnixHttp() {}

    /** The whole response, its head too. */
    static String get(Path socket, String path) throws IOException {
        try (SocketChannel channel = SocketChannel.open(UnixDomainSocketAddress.of(socket))) {
            channel.write(ByteBuffer.wrap(
                    ("GET " + path + " HTTP/1.1\r\nHost: n1\r\nAccept: */*\r\nConnection: close\r\n\r\n")
                            .getBytes(StandardCharsets.US_ASCII)));
            ByteArrayOutputStream response = new ByteArrayOutputStream();
            ByteBuffer piece = ByteBuffer.allocate(65_536);
            while (channel.read(piece) >= 0) {
                response.write(piece.array(), 0, piece.position());
                piece.clear();
            }
            return DescribedResponses.checked("GET " + path, response.toByteArray());
        }
    }
}
