package org.bolabaden.outrider.support.http;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.buffer.UnpooledByteBufAllocator;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.http.DefaultFullHttpRequest;
import io.netty.handler.codec.http.EmptyHttpHeaders;
import io.netty.handler.codec.http.FullHttpRequest;
import io.netty.handler.codec.http.HttpClientCodec;
import io.netty.handler.codec.http.HttpContent;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpObject;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.LastHttpContent;
import io.netty.util.ReferenceCountUtil;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * An HTTP/1.1 request and its response, whose body is read as a stream. Netty's codec does the parsing. On a kept
 * connection, the next request may follow once the body has been read to its end.
 */
public final class HttpExchange extends InputStream {
    private static final int PIECE = 8_192;

    private final BlockingConnection connection;
    private final EmbeddedChannel codec = new EmbeddedChannel();
    private final byte[] piece = new byte[PIECE];
    private byte[] content = new byte[0];
    private int at;
    private boolean answered;
    private HttpHeaders headers = EmptyHttpHeaders.INSTANCE;
    private boolean ended;

    public HttpExchange(BlockingConnection connection) {
        this.connection = connection;
        // Heap buffers are used, so they need not be released.
        codec.config().setAllocator(new UnpooledByteBufAllocator(false, true));
        codec.pipeline().addLast(new HttpClientCodec());
    }

    /**
     * Sends the request and waits for the response's headers. The server is asked to close the connection afterwards,
     * unless the given headers say otherwise.
     *
     * @return the response's status; its body can then be read from this stream
     */
    public int send(HttpMethod method, String path, Map<String, String> headers, byte[] body) throws IOException {
        answered = false;
        ended = false;
        FullHttpRequest request =
                new DefaultFullHttpRequest(HttpVersion.HTTP_1_1, method, path, Unpooled.wrappedBuffer(body));
        request.headers().set(HttpHeaderNames.CONNECTION, "close");
        headers.forEach(request.headers()::set);
        if (!method.equals(HttpMethod.GET)) {
            request.headers().set(HttpHeaderNames.CONTENT_LENGTH, body.length);
        }
        codec.writeOutbound(request);
        ByteBuf whole = Unpooled.buffer();
        for (ByteBuf part = codec.readOutbound(); part != null; part = codec.readOutbound()) {
            whole.writeBytes(part);
        }
        connection.write(ByteBufUtil.getBytes(whole));
        if (next() instanceof HttpResponse response && response.decoderResult().isSuccess()) {
            answered = true;
            this.headers = response.headers();
            return response.status().code();
        }
        throw new IOException("Invalid Http response");
    }

    /** Returns a header of the response. */
    public Optional<String> header(String name) {
        return Optional.ofNullable(headers.get(name));
    }

    /** Returns each value of a header that the response may repeat. */
    public List<String> values(String name) {
        return headers.getAll(name);
    }

    /** Returns all headers of the response, by names that are compared without regard to case. */
    Map<String, List<String>> headers() {
        Map<String, List<String>> all = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        headers.names().forEach(name -> all.put(name, headers.getAll(name)));
        return all;
    }

    /** Reads the next part of the response: its headers, or a piece of its body. */
    private HttpObject next() throws IOException {
        HttpObject next = codec.readInbound();
        while (next == null) {
            int read = connection.read(piece);
            if (read >= 0) {
                codec.writeInbound(Unpooled.copiedBuffer(piece, 0, read));
            } else if (!codec.finish()) {
                throw new IOException(answered ? "Premature EOF" : "Unexpected end of file from server");
            }
            next = codec.readInbound();
        }
        return next;
    }

    /** Returns whether the response's body has more bytes. */
    private boolean more() throws IOException {
        while (at == content.length && !ended) {
            HttpObject next = next();
            if (next instanceof HttpContent part && part.decoderResult().isSuccess()) {
                content = ByteBufUtil.getBytes(part.content());
                at = 0;
                ended = part instanceof LastHttpContent;
            } else {
                throw new IOException("Invalid Http response");
            }
            ReferenceCountUtil.release(next);
        }
        return at < content.length;
    }

    @Override
    public int read() throws IOException {
        return more() ? content[at++] & 0xff : -1;
    }

    @Override
    public int read(byte[] into, int offset, int length) throws IOException {
        if (length == 0) {
            return 0;
        }
        if (!more()) {
            return -1;
        }
        int taken = Math.min(length, content.length - at);
        System.arraycopy(content, at, into, offset, taken);
        at += taken;
        return taken;
    }

    @Override
    public void close() throws IOException {
        connection.close();
    }
}
