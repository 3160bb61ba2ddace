package org.bolabaden.outrider.support.redis;

import io.netty.buffer.ByteBuf;
import java.nio.charset.StandardCharsets;

/**
 * Finds where a reply (RESP2) ends, and refuses one that is malformed, too large or nested too deeply. It only
 * counts and builds no values. It goes on where it stopped, so a reply that arrives in many pieces is read once.
 */
final class RespFrameScanner {
    private static final int MAX_LINE = 64 * 1024;
    // The limit is ample: fifty Sentinels with thirty fields of two words each make 3,000 values.
    private static final int MAX_VALUES = 20_000;
    private static final int MAX_DEPTH = 4;

    private final int maxReplyBytes;
    // How many values each open list still lacks, the outermost first.
    private final int[] lacking = new int[MAX_DEPTH];
    private int depth;
    private int checked;
    private int searched;
    private int values;

    /** The readable part of a heap buffer. The buffer's own getByte makes a dozen calls for each byte. */
    @SuppressWarnings("ArrayRecordComponent")
    private record Bytes(byte[] array, int start, int length) {
        byte get(int at) {
            return array[start + at];
        }
    }

    RespFrameScanner(int maxReplyBytes) {
        this.maxReplyBytes = maxReplyBytes;
    }

    /** Returns the length of the reply that the heap buffer begins with, or 0 while it is incomplete. */
    int wholeReply(ByteBuf received) throws RedisProtocolException {
        Bytes bytes =
                new Bytes(received.array(), received.arrayOffset() + received.readerIndex(), received.readableBytes());
        while (checked < bytes.length() && checkValue(bytes)) {
            require(checked <= maxReplyBytes && ++values <= MAX_VALUES);
            if (depth == 0) {
                int length = checked;
                checked = searched = values = 0;
                return length;
            }
        }
        return 0;
    }

    /**
     * Checks the syntax and size of the next value or list header in a Redis reply. Returns false if its bytes have
     * not all arrived yet.
     */
    private boolean checkValue(Bytes bytes) throws RedisProtocolException {
        byte type = bytes.get(checked);
        require("+-:$*".indexOf(type) >= 0, "it does not speak Redis' protocol");
        int next = afterLine(bytes);
        if (next < 0) {
            return false;
        }
        long number = type == '+' || type == '-' ? 0 : number(bytes, next, type == ':' ? Long.MIN_VALUE : -1);
        if (type == '$' && number >= 0) {
            require(number <= maxReplyBytes - next);
            next += (int) number + 2;
            if (next > bytes.length()) {
                return false;
            }
            require(endsLine(bytes, next - 2), "a string in its answer has the wrong length");
        }
        checked = next;
        if (type == '*' && number > 0) {
            require(number <= MAX_VALUES && depth < MAX_DEPTH);
            lacking[depth++] = (int) number;
        } else {
            closeLists();
        }
        return true;
    }

    /** Returns where the next line begins, or -1 while this one is incomplete. */
    private int afterLine(Bytes bytes) throws RedisProtocolException {
        for (searched = Math.max(searched, checked); searched < bytes.length() - 1; searched++) {
            require(searched - checked <= MAX_LINE && searched <= maxReplyBytes);
            if (bytes.get(searched) == '\r' || bytes.get(searched) == '\n') {
                require(endsLine(bytes, searched), "a line of its answer has an invalid line ending");
                return searched + 2;
            }
        }
        return -1;
    }

    private long number(Bytes bytes, int next, long min) throws RedisProtocolException {
        // A Sentinel's reply has dozens of short lengths, which are read without a string.
        int width = next - checked - 3;
        int first = bytes.get(checked + 1) - '0';
        int last = bytes.get(next - 3) - '0';
        if (last >= 0 && last <= 9 && (width == 1 || (width == 2 && first >= 1 && first <= 9))) {
            return width == 1 ? last : 10L * first + last;
        }
        String digits = new String(bytes.array(), bytes.start() + checked + 1, width, StandardCharsets.ISO_8859_1);
        String wrong = "a length or a number in its answer is invalid";
        try {
            long number = Long.parseLong(digits);
            require(number >= min && digits.equals(Long.toString(number)), wrong);
            return number;
        } catch (NumberFormatException none) {
            throw new RedisProtocolException(wrong);
        }
    }

    private void closeLists() {
        while (depth > 0 && --lacking[depth - 1] == 0) {
            depth--;
        }
    }

    private static boolean endsLine(Bytes bytes, int at) {
        return bytes.get(at) == '\r' && bytes.get(at + 1) == '\n';
    }

    private static void require(boolean withinLimit) throws RedisProtocolException {
        require(withinLimit, "its answer exceeds Outrider's size limit");
    }

    private static void require(boolean condition, String otherwise) throws RedisProtocolException {
        if (!condition) {
            throw new RedisProtocolException(otherwise);
        }
    }
}
