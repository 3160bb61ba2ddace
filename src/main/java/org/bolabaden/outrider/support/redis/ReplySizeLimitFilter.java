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
    private final RespFrameScanner scanner;
    private final Consumer<Throwable> end;
    private boolean pinged;
    private boolean broken;

    /**
     * Creates the filter for one connection.
     *
     * @param maxReplyBytes the most bytes that a reply may have
     * @param end is told why the connection is unusable, perhaps more than once, and must close it
     */
    ReplySizeLimitFilter(int maxReplyBytes, Consumer<Throwable> end) {
        this.scanner = new RespFrameScanner(maxReplyBytes);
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
    protected void decode(ChannelHandlerContext channel, ByteBuf received, List<Object> replies) {
        try {
            int length = broken ? 0 : scanner.wholeReply(received);
            if (length > 0) {
                // The parser appends to the buffer that it is given, so it gets one of its own.
                replies.add(passed(Unpooled.buffer(length).writeBytes(received, length)));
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
    private ByteBuf passed(ByteBuf reply) {
        if (!pinged && reply.getByte(0) == '-') {
            reply.clear().writeCharSequence("+PONG\r\n", StandardCharsets.US_ASCII);
        }
        pinged = true;
        return reply;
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
