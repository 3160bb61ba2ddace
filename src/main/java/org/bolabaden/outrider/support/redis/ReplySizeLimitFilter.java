package org.bolabaden.outrider.support.redis;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.ByteToMessageDecoder;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.function.Consumer;

/**
 * Stands in front of the parser of the Vert.x Redis client, and passes on only whole replies that keep to
 * {@link RespFrameScanner}. That parser believes the sizes that a server announces: {@code *2147483647} makes it
 * reserve gigabytes.
 */
final class ReplySizeLimitFilter extends ByteToMessageDecoder {
    private final RespFrameScanner limits;
    private final Consumer<Throwable> end;
    private boolean greeted;
    private boolean broken;

    /**
     * Creates the filter for one connection.
     *
     * @param max the most bytes that a reply may have
     * @param end is told why the connection is unusable, perhaps more than once, and must close it
     */
    ReplySizeLimitFilter(int max, Consumer<Throwable> end) {
        this.limits = new RespFrameScanner(max);
        this.end = end;
        setCumulator((_, earlier, piece) -> onHeap(earlier, piece));
    }

    /** Collects the pieces in a heap buffer, whose array {@link RespFrameScanner} reads. */
    private static ByteBuf onHeap(ByteBuf earlier, ByteBuf piece) {
        try {
            ByteBuf all =
                    earlier.capacity() == 0 ? Unpooled.buffer(piece.readableBytes()) : earlier.discardSomeReadBytes();
            return all.writeBytes(piece);
        } finally {
            piece.release();
        }
    }

    @Override
    protected void decode(ChannelHandlerContext channel, ByteBuf received, List<Object> responses) {
        try {
            int length = broken ? 0 : limits.wholeAnswer(received);
            if (length > 0) {
                // The parser appends to the buffer that it is given, so it gets one of its own.
                responses.add(passed(Unpooled.buffer(length).writeBytes(received, length)));
            }
        } catch (RedisProtocolException nonsense) {
            broken = true;
            end.accept(nonsense);
        }
        if (broken) {
            received.skipBytes(received.readableBytes());
        }
    }

    /**
     * Replaces an error in answer to the connection's first PING with PONG, so that the Vert.x client does not give up.
     * A Redis that is loading, or whose default user may run no command, refuses PING but still answers AUTH and ROLE.
     */
    private ByteBuf passed(ByteBuf response) {
        if (!greeted && response.getByte(0) == '-') {
            response.clear().writeCharSequence("+PONG\r\n", StandardCharsets.US_ASCII);
        }
        greeted = true;
        return response;
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext channel, Throwable failure) {
        end.accept(failure);
    }

    @Override
    public void channelInactive(ChannelHandlerContext channel) throws Exception {
        end.accept(new IOException(RedisConnection.CLOSED));
        super.channelInactive(channel);
    }
}
