package org.bolabaden.outrider.core.health.probe.protocols;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.buffer.UnpooledByteBufAllocator;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.http2.Http2ConnectionAdapter;
import io.netty.handler.codec.http2.Http2ConnectionHandler;
import io.netty.handler.codec.http2.Http2ConnectionHandlerBuilder;
import io.netty.handler.codec.http2.Http2FrameAdapter;
import io.netty.handler.codec.http2.Http2Headers;
import io.netty.handler.codec.http2.Http2Settings;
import io.netty.handler.codec.http2.Http2Stream;
import io.netty.util.AsciiString;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.time.Instant;
import org.bolabaden.outrider.core.health.probe.FailureReason.Kind;
import org.bolabaden.outrider.core.health.probe.ProbeResultDetails;
import org.bolabaden.outrider.support.http.HttpExchange;

/**
 * One request over HTTP/2 and its response. Netty's codec converts between bytes and frames in an embedded channel; a
 * {@link ResponseHandler} judges the response. The peer's settings and pings are answered as they come.
 *
 * <p>A peer can make it hold one block of headers (16 KiB) and one frame (16 KiB), and have it read 256 KiB in all.
 */
final class Http2Prober implements Prober {
    static final int MAX_BYTES = 256 * 1024;

    private final Request request;
    private final ResponseHandler handler;
    private final EmbeddedChannel channel = new EmbeddedChannel(false, false);
    private final Http2ConnectionHandler frames = frames();
    private int stream;
    private int received;
    private NextProberAction outcome = NextProberAction.LISTEN;

    /**
     * The HTTP/2 request, which is the same for all checks of a backend.
     *
     * @param headers the headers, including the pseudo-headers
     * @param body the body, which may be empty
     */
    record Request(Http2Headers headers, ByteBuffer body) {
        /**
         * Returns true if both requests have the same authority and scheme, which is all that can differ for one check.
         */
        boolean same(Request other) {
            return AsciiString.contentEquals(headers.authority(), other.headers.authority())
                    && AsciiString.contentEquals(headers.scheme(), other.headers.scheme());
        }
    }

    /**
     * Judges an HTTP/2 response as it arrives; {@link NextProberAction#LISTEN} means undecided. It must not be called
     * after the last frame.
     */
    interface ResponseHandler {
        /** Takes a block of headers: those of an interim response, of the final response, or the trailers. */
        NextProberAction headers(Http2Headers headers, boolean last);

        /** Takes a piece of the body. The buffer must not be kept. */
        NextProberAction data(ByteBuffer data, boolean last);

        /** The HTTP status; 0 while unknown. */
        int status();
    }

    Http2Prober(Request request, ResponseHandler handler) {
        this.request = request;
        this.handler = handler;
    }

    @Override
    public NextProberAction connected(Instant now, ProbeResultDetails details) {
        // Buffers come from the heap and are never released, because an abandoned check has no chance to release them.
        channel.config().setAllocator(new UnpooledByteBufAllocator(false, true));
        channel.pipeline().addLast(frames);
        try {
            channel.register();
        } catch (Exception impossible) {
            throw new IllegalStateException("cannot set up the HTTP/2 codec for a health check", impossible);
        }
        ChannelHandlerContext context = channel.pipeline().context(frames);
        stream = frames.connection().local().incrementAndGetNextStreamId();
        boolean bodiless = !request.body.hasRemaining();
        ChannelFuture written =
                frames.encoder().writeHeaders(context, stream, request.headers, 0, bodiless, context.newPromise());
        if (!bodiless) {
            ByteBuf body = Unpooled.wrappedBuffer(request.body.duplicate());
            written = frames.encoder().writeData(context, stream, body, 0, true, context.newPromise());
        }
        channel.flush();
        if (written.cause() != null) {
            throw new IllegalStateException("cannot encode the health check's HTTP/2 request", written.cause());
        }
        return new NextProberAction.Say(unsent());
    }

    @Override
    public NextProberAction received(ByteBuffer bytes) {
        received += bytes.remaining();
        if (received > MAX_BYTES) {
            return new NextProberAction.Failed(Kind.PROTOCOL);
        }
        channel.writeInbound(Unpooled.copiedBuffer(bytes));
        if (!outcome.equals(NextProberAction.LISTEN)) {
            return outcome;
        }
        if (!channel.isOpen()) {
            return new NextProberAction.Failed(Kind.PROTOCOL);
        }
        byte[] unsent = unsent();
        return unsent.length == 0 ? NextProberAction.LISTEN : new NextProberAction.Say(unsent);
    }

    @Override
    public int status() {
        return handler.status();
    }

    private Http2ConnectionHandler frames() {
        Http2ConnectionHandler handler = new Http2ConnectionHandlerBuilder()
                .server(false)
                .initialSettings(Http2Settings.defaultSettings()
                        .pushEnabled(false)
                        .maxConcurrentStreams(0)
                        .maxHeaderListSize(HttpExchange.MAX_HEADER_BYTES))
                .frameListener(new FrameListener())
                .gracefulShutdownTimeoutMillis(0)
                .build();
        handler.connection().addListener(new Http2ConnectionAdapter() {
            @Override
            public void onStreamClosed(Http2Stream closed) {
                // If no outcome came first, our codec closed the stream because it could not understand the peer.
                decide(new NextProberAction.Failed(Kind.PROTOCOL));
            }
        });
        return handler;
    }

    private void decide(NextProberAction step) {
        if (outcome.equals(NextProberAction.LISTEN)) {
            outcome = step;
        }
    }

    private byte[] unsent() {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        for (ByteBuf next = channel.readOutbound(); next != null; next = channel.readOutbound()) {
            byte[] part = new byte[next.readableBytes()];
            next.readBytes(part);
            bytes.writeBytes(part);
        }
        return bytes.toByteArray();
    }

    /** Receives the peer's frames for our one stream. */
    private final class FrameListener extends Http2FrameAdapter {
        @Override
        public void onHeadersRead(
                ChannelHandlerContext context, int id, Http2Headers headers, int padding, boolean last) {
            if (outcome.equals(NextProberAction.LISTEN)) {
                decide(handler.headers(headers, last));
            }
        }

        @Override
        public void onHeadersRead(
                ChannelHandlerContext context,
                int id,
                Http2Headers headers,
                int dependency,
                short weight,
                boolean exclusive,
                int padding,
                boolean last) {
            onHeadersRead(context, id, headers, padding, last);
        }

        @Override
        public int onDataRead(ChannelHandlerContext context, int id, ByteBuf data, int padding, boolean last) {
            if (outcome.equals(NextProberAction.LISTEN)) {
                decide(handler.data(data.nioBuffer(), last));
            }
            // Reporting all bytes as consumed lets the peer send as many again.
            return data.readableBytes() + padding;
        }

        @Override
        public void onRstStreamRead(ChannelHandlerContext context, int id, long error) {
            decide(new NextProberAction.Failed(Kind.RESET));
        }

        @Override
        public void onPushPromiseRead(
                ChannelHandlerContext context, int id, int promised, Http2Headers headers, int padding) {
            // Our settings, which were sent before the request, forbid server push.
            decide(new NextProberAction.Failed(Kind.PROTOCOL));
        }

        @Override
        public void onGoAwayRead(ChannelHandlerContext context, int lastStream, long error, ByteBuf debug) {
            if (lastStream < stream) {
                decide(new NextProberAction.Failed(Kind.RESET));
            }
        }
    }
}
