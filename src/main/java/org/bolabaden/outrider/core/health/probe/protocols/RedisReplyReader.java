package org.bolabaden.outrider.core.health.probe.protocols;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import org.bolabaden.outrider.support.redis.RedisProtocolException;
import org.bolabaden.outrider.support.redis.Reply;
import org.jspecify.annotations.Nullable;

/**
 * Parses the responses (RESP2) to a Redis check in pieces of any size. Memory is never allocated by a size that a
 * response claims: a list grows as its values arrive, and a response beyond the limits is a protocol error.
 */
final class RedisReplyReader {
    private static final int MAX_LINE = 64 * 1024;
    // The limit is ample: fifty Sentinels with thirty fields of two words each make 3,000 values.
    private static final int MAX_VALUES = 20_000;
    private static final int MAX_DEPTH = 4;
    private static final String TYPES = "+-:$*";

    private final int maxBytes;
    private final Deque<Open> lists = new ArrayDeque<>();
    private byte[] bytes = new byte[512];
    private int filled;
    private int read;
    // The buffer has been searched up to this index without finding the end of a line.
    private int searched;
    private int taken;
    private int values;
    private @Nullable Reply whole;

    /** A list whose values are still coming. */
    private record Open(int expected, List<Reply> values) {}

    /**
     * Creates a reader for a new connection.
     *
     * @param maxBytes the most bytes that one reply may have
     */
    RedisReplyReader(int maxBytes) {
        this.maxBytes = maxBytes;
    }

    /** Appends bytes received from Redis to the parser's buffer. */
    void feed(ByteBuffer more) throws RedisProtocolException {
        if (read > 0) {
            System.arraycopy(bytes, read, bytes, 0, filled - read);
            filled -= read;
            searched = Math.max(0, searched - read);
            read = 0;
        }
        int needed = filled + more.remaining();
        if (needed > maxBytes + MAX_LINE) {
            throw tooLong();
        }
        if (needed > bytes.length) {
            bytes = Arrays.copyOf(bytes, Math.max(needed, Math.min(bytes.length * 2, maxBytes)));
        }
        int length = more.remaining();
        more.get(bytes, filled, length);
        filled += length;
    }

    /** The next whole response; empty: it is not there yet. */
    Optional<Reply> next() throws RedisProtocolException {
        whole = null;
        boolean more = true;
        while (whole == null && more) {
            more = step();
        }
        return Optional.ofNullable(whole);
    }

    /** Reads one value or the head of a list; returns false if it has not fully arrived. */
    private boolean step() throws RedisProtocolException {
        if (read < filled && TYPES.indexOf(bytes[read]) < 0) {
            throw new RedisProtocolException("it does not speak Redis' protocol");
        }
        int end = lineEnd();
        if (end < 0) {
            return false;
        }
        byte type = bytes[read];
        String line = new String(bytes, read + 1, end - read - 1, StandardCharsets.ISO_8859_1);
        if (type == '$') {
            return text(number(line), end + 2);
        }
        take(end + 2);
        switch (type) {
            case '+' -> add(new Reply.Text(line));
            case '-' -> add(new Reply.Refusal(line));
            case ':' -> add(new Reply.Text(Long.toString(number(line))));
            default -> open(number(line));
        }
        return true;
    }

    private int lineEnd() throws RedisProtocolException {
        for (int at = Math.max(read, searched); at < filled - 1; at++) {
            if (bytes[at] == '\r') {
                if (bytes[at + 1] != '\n') {
                    throw new RedisProtocolException("a line of its answer has an invalid line ending");
                }
                searched = at;
                return at;
            }
        }
        searched = Math.max(read, filled - 1);
        if (filled - read > Math.min(MAX_LINE, maxBytes)) {
            throw tooLong();
        }
        return -1;
    }

    private static long number(String digits) throws RedisProtocolException {
        try {
            return Long.parseLong(digits);
        } catch (NumberFormatException e) {
            throw new RedisProtocolException("a length or a number in its answer is invalid");
        }
    }

    private boolean text(long length, int from) throws RedisProtocolException {
        if (length > maxBytes) {
            throw tooLong();
        }
        if (length < 0) {
            take(from);
            add(new Reply.Text(""));
            return true;
        }
        int end = from + (int) length;
        if (end + 2 > filled) {
            return false;
        }
        String text = new String(bytes, from, (int) length, StandardCharsets.UTF_8);
        if (bytes[end] != '\r' || bytes[end + 1] != '\n') {
            throw new RedisProtocolException("a string in its answer has the wrong length");
        }
        take(end + 2);
        add(new Reply.Text(text));
        return true;
    }

    private void take(int next) throws RedisProtocolException {
        taken += next - read;
        values++;
        read = next;
        if (taken > maxBytes || values > MAX_VALUES) {
            throw tooLong();
        }
    }

    private void open(long count) throws RedisProtocolException {
        if (count > MAX_VALUES || lists.size() >= MAX_DEPTH) {
            throw tooLong();
        }
        if (count <= 0) {
            add(new Reply.Several(List.of()));
        } else {
            lists.push(new Open((int) count, new ArrayList<>()));
        }
    }

    private void add(Reply value) {
        Reply complete = value;
        while (!lists.isEmpty()) {
            Open list = lists.peek();
            list.values().add(complete);
            if (list.values().size() < list.expected()) {
                return;
            }
            lists.pop();
            complete = new Reply.Several(list.values());
        }
        taken = 0;
        values = 0;
        whole = complete;
    }

    private RedisProtocolException tooLong() {
        return new RedisProtocolException("its answer is longer than any that is expected");
    }
}
