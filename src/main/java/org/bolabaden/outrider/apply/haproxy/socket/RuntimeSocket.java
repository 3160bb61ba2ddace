package org.bolabaden.outrider.apply.haproxy.socket;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.nio.channels.UnresolvedAddressException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.bolabaden.outrider.support.names.Endpoint;

/**
 * The client of HAProxy's runtime API. Each exchange has its own connection, so nothing is left over from the previous
 * one and a reloaded worker is found automatically. Every exchange ends at its deadline, answered or not. Safe for use
 * by several threads.
 */
public final class RuntimeSocket {
    /**
     * The time limit of an exchange. A healthy HAProxy answers within a millisecond or two, so a slower one is gone.
     */
    public static final Duration DEFAULT_DEADLINE = Duration.ofSeconds(1);

    // HAProxy 3.2 refuses a line longer than 16,000 bytes and runs none of its commands.
    private static final int LONGEST_LINE = 15_000;

    private final String address;
    private final SocketExchange exchange;

    /**
     * Creates the runtime socket with the default deadline, without connecting.
     *
     * @param address a path or {@code host:port}, also as {@code unix@/path}, {@code ipv4@host:port}
     * @throws IllegalArgumentException when the address is neither
     */
    public RuntimeSocket(String address) {
        this(address, DEFAULT_DEADLINE);
    }

    /**
     * Creates the runtime socket without connecting.
     *
     * @param deadline for a whole exchange, from the connect to the last byte of the answer, and once more for each MiB
     *     of it; at least 1 ms
     * @throws IllegalArgumentException when the address is neither a path nor {@code host:port}
     */
    public RuntimeSocket(String address, Duration deadline) {
        this(address, SocketExchange.with(SocketKind.RUNTIME, address, deadline));
    }

    /** Creates a runtime socket that talks through the given exchange, for simulations. */
    public RuntimeSocket(String address, SocketExchange exchange) {
        this.address = address;
        this.exchange = exchange;
    }

    /**
     * Asks several questions of one worker on one connection.
     *
     * @param questions {@code show …} commands whose answers have no blank line inside
     * @return the answers, one for each question
     * @throws IOException if HAProxy does not answer every question completely and in time
     */
    public List<String> ask(String... questions) throws IOException {
        return tables(questions).stream()
                .map(lines -> lines.isEmpty() ? "" : String.join("\n", lines) + "\n")
                .toList();
    }

    /** Asks like {@link #ask}, and returns each answer as its lines. This is the form for large tables. */
    public List<List<String>> tables(String... questions) throws IOException {
        List<String> lines = exchange.lines(String.join(";", questions));
        List<List<String>> answers = new ArrayList<>();
        int begin = 0;
        for (int at = 0; at < lines.size() - 1; at++) {
            if (lines.get(at).isEmpty()) {
                answers.add(lines.subList(begin, at));
                begin = at + 1;
            }
        }
        boolean whole = begin == lines.size() - 1 && lines.getLast().isEmpty();
        // A worker that dies closes in the middle of an answer, and half a table would be taken for all there is.
        if (answers.size() != questions.length || !whole) {
            throw new UnreadableReplyException(
                    questions.length + " answers to '" + String.join(";", questions) + "'", String.join("\n", lines));
        }
        return answers;
    }

    /**
     * Sends one command, which may have a payload, and returns all that HAProxy answers.
     *
     * @throws IOException when HAProxy does not answer in time
     */
    public String say(String command) throws IOException {
        return exchange.say(command);
    }

    /** Sends the commands in their order, and returns what HAProxy said to each. */
    public List<RuntimeReply> send(List<RuntimeApiCommand> commands) throws IOException {
        List<RuntimeReply> replies = new ArrayList<>(commands.size());
        for (List<RuntimeApiCommand> line : pack(commands)) {
            String answer = exchange.say(
                    String.join(";", line.stream().map(RuntimeApiCommand::line).toList()));
            List<String> texts = line.size() == 1 ? List.of(answer) : split(answer);
            boolean clear = texts.size() == line.size();
            for (int i = 0; i < line.size(); i++) {
                RuntimeApiCommand command = line.get(i);
                // On HAProxy 2.6 some errors lack their closing blank line, so replies cannot be matched to commands.
                // Each command is then sent again alone, which is safe.
                replies.add(command.judge(clear ? texts.get(i) : exchange.say(command.line())));
            }
        }
        return replies;
    }

    /**
     * Groups the commands, in order, into lines of the runtime API. The commands for one backend are split only if they
     * do not fit one line. A single-primary pool's {@code new ready; old maint} always fits, unless it has 25 servers
     * with the longest names.
     */
    public static List<List<RuntimeApiCommand>> pack(List<RuntimeApiCommand> commands) {
        List<List<RuntimeApiCommand>> lines = new ArrayList<>();
        List<RuntimeApiCommand> line = new ArrayList<>();
        int length = 0;
        for (int i = 0; i < commands.size(); i++) {
            RuntimeApiCommand command = commands.get(i);
            int more = command.line().length() + 1;
            boolean begins = i == 0 || !sameBackend(command, commands.get(i - 1));
            int run = begins ? run(commands, i) : more;
            boolean full = length + more >= LONGEST_LINE || (length + run >= LONGEST_LINE && run < LONGEST_LINE);
            if (!line.isEmpty() && (full || command.alone() || line.getLast().alone())) {
                lines.add(line);
                line = new ArrayList<>();
                length = 0;
            }
            line.add(command);
            length += more;
        }
        if (!line.isEmpty()) {
            lines.add(line);
        }
        return lines;
    }

    /** Returns the length of the consecutive commands for one backend, starting at the given index. */
    private static int run(List<RuntimeApiCommand> commands, int from) {
        int length = 0;
        for (int i = from; i < commands.size() && sameBackend(commands.get(i), commands.get(from)); i++) {
            length += commands.get(i).line().length() + 1;
        }
        return length;
    }

    private static boolean sameBackend(RuntimeApiCommand one, RuntimeApiCommand other) {
        return one.server().backend().equals(other.server().backend());
    }

    /** Splits HAProxy's answer into replies. Each ends with a blank line, which the last one may lack. */
    static List<String> split(String answer) {
        List<String> replies = new ArrayList<>();
        int start = 0;
        for (int at = 0, end = answer.indexOf('\n'); end >= 0; at = end + 1, end = answer.indexOf('\n', at)) {
            if (end == at) {
                replies.add(answer.substring(start, end));
                start = end + 1;
            }
        }
        if (start < answer.length()) {
            replies.add(answer.substring(start));
        }
        return replies;
    }

    /** Asks whether HAProxy's master process listens at the address. */
    boolean leadsToMaster() {
        try {
            return exchange instanceof SocketExchange.Connections
                    && !new MasterSocket(address, DEFAULT_DEADLINE)
                            .processes()
                            .workers()
                            .isEmpty();
        } catch (IOException noMaster) {
            return false;
        }
    }

    /** Returns the socket's file; empty for a TCP socket. */
    public Optional<SocketFileDiagnostics> file() {
        return exchange.file();
    }

    @Override
    public String toString() {
        return address;
    }

    /** Sends one line to a socket of HAProxy and returns the whole answer. Safe for use by several threads. */
    @FunctionalInterface
    public interface SocketExchange {
        /**
         * Sends the line, and waits for the whole answer.
         *
         * @throws IOException if HAProxy does not answer in time; it may still have carried out the commands
         */
        String say(String line) throws IOException;

        /** Returns the socket's file, if it has one. */
        default Optional<SocketFileDiagnostics> file() {
            return Optional.empty();
        }

        /** Sends the line, and returns the answer as {@link ResponseLineBuffer#lines} does. */
        default List<String> lines(String line) throws IOException {
            return ResponseLineBuffer.split(say(line));
        }

        /**
         * Returns an exchange that opens a new connection for each line.
         *
         * @param address in one of the spellings that {@code stats socket} has
         * @param deadline from the connect to the last byte of the answer
         * @throws IllegalArgumentException when it is no address
         */
        static SocketExchange with(SocketKind kind, String address, Duration deadline) {
            return new Connections(kind, kind.title() + " " + address, Connections.target(address), deadline);
        }

        /** An exchange that opens a new connection for each line. */
        record Connections(SocketKind kind, String name, SocketAddress target, Duration deadline)
                implements SocketExchange {
            private static final Pattern PREFIX = Pattern.compile("(unix|ipv4|ipv6|tcp|tcp4|tcp6)@(.*)");
            private static final Pattern HOST_AND_PORT =
                    Pattern.compile("\\[([0-9A-Fa-f:.]+)]:([0-9]{1,5})|([^:/]+):([0-9]{1,5})");
            // Linux allows 108 bytes for a socket's path (sun_path), including the closing zero.
            private static final int LONGEST_PATH = 107;
            // This size holds the statistics of 20,000 servers; a larger answer does not come from HAProxy.
            private static final int LARGEST_ANSWER = 32 << 20;
            private static final int BYTES_PER_DEADLINE = 1 << 20;

            // The wait for an answer goes in steps of this many nanoseconds. A step that takes more than twice as long
            // shows that this process
            // stood still, as in a full collection, and that time is not held against HAProxy.
            private static final long LONGEST_WAIT = 100_000_000;

            private static SocketAddress target(String text) {
                Matcher prefixed = PREFIX.matcher(text);
                String bare = prefixed.matches() ? prefixed.group(2) : text;
                Matcher host = HOST_AND_PORT.matcher(bare);
                if (text.startsWith("unix@") || bare.indexOf('/') >= 0) {
                    if (!bare.isEmpty() && bare.length() <= LONGEST_PATH) {
                        return UnixDomainSocketAddress.of(bare);
                    }
                } else if (host.matches()) {
                    int group = host.group(1) != null ? 1 : 3;
                    Endpoint endpoint = new Endpoint(host.group(group), Integer.parseInt(host.group(group + 1)));
                    return InetSocketAddress.createUnresolved(endpoint.host(), endpoint.port());
                }
                throw new IllegalArgumentException("not a HAProxy runtime socket: '" + text + "' (a path of at most "
                        + LONGEST_PATH + " bytes, or host:port)");
            }

            @Override
            public String say(String line) throws IOException {
                return String.join("\n", lines(line));
            }

            @Override
            public List<String> lines(String line) throws IOException {
                // A host's name is looked up anew each time, because a container's address changes.
                SocketAddress to = target instanceof InetSocketAddress host
                        ? new InetSocketAddress(host.getHostString(), host.getPort())
                        : target;
                try (Selector selector = Selector.open();
                        SocketChannel channel = to instanceof UnixDomainSocketAddress
                                ? SocketChannel.open(StandardProtocolFamily.UNIX)
                                : SocketChannel.open()) {
                    channel.configureBlocking(false);
                    ByteBuffer out = ByteBuffer.wrap((line + "\n").getBytes(StandardCharsets.US_ASCII));
                    int first = channel.connect(to) ? write(channel, out) : SelectionKey.OP_CONNECT;
                    return converse(channel.register(selector, first), out);
                } catch (SocketException refused) {
                    throw file().flatMap(file -> file.explain(refused))
                            .<IOException>map(fault -> new SocketMisconfiguration.Found(name, fault, refused))
                            .orElseGet(() -> new IOException(name + ": " + refused.getMessage(), refused));
                } catch (UnresolvedAddressException unknown) {
                    throw new IOException("the host of " + name + " does not resolve", unknown);
                }
            }

            @Override
            public Optional<SocketFileDiagnostics> file() {
                return target instanceof UnixDomainSocketAddress unix
                        ? Optional.of(new SocketFileDiagnostics(kind, unix.getPath()))
                        : Optional.empty();
            }

            /** Writes as much as the socket takes, and returns what to wait for next. */
            private int write(SocketChannel channel, ByteBuffer out) throws IOException {
                channel.write(out);
                if (out.hasRemaining()) {
                    return SelectionKey.OP_WRITE;
                }
                // The master keeps the connection open until we close our side.
                if (kind == SocketKind.MASTER) {
                    channel.shutdownOutput();
                }
                return SelectionKey.OP_READ;
            }

            private List<String> converse(SelectionKey key, ByteBuffer out) throws IOException {
                SocketChannel channel = (SocketChannel) key.channel();
                ResponseLineBuffer answer = new ResponseLineBuffer();
                long waited = 0;
                long lookedAt = System.nanoTime();
                while (answer.size() <= LARGEST_ANSWER) {
                    // Each MiB received extends the deadline: a long table takes time, but a peer that only drips bytes
                    // gains nothing.
                    await(key.selector(), deadline.toNanos() * (1 + answer.size() / BYTES_PER_DEADLINE) - waited);
                    long now = System.nanoTime();
                    waited += Math.min(now - lookedAt, 2 * LONGEST_WAIT);
                    lookedAt = now;
                    if (key.selector().selectedKeys().isEmpty()) {
                        continue;
                    }
                    if (key.isConnectable() && channel.finishConnect()) {
                        key.interestOps(SelectionKey.OP_WRITE);
                    } else if (key.isWritable()) {
                        key.interestOps(write(channel, out));
                    } else if (key.isReadable() && channel.read(answer.room()) < 0) {
                        // HAProxy closes when it has answered the line.
                        return answer.lines();
                    }
                }
                throw new IOException(name + " sent more than " + (LARGEST_ANSWER >> 20) + " MiB for one answer");
            }

            private void await(Selector selector, long leftNanos) throws IOException {
                if (leftNanos <= 0) {
                    throw new SocketTimeoutException(name + " did not answer within " + deadline.toMillis() + " ms");
                }
                selector.selectedKeys().clear();
                selector.select(Math.ceilDiv(Math.min(leftNanos, LONGEST_WAIT), 1_000_000));
                if (Thread.currentThread().isInterrupted()) {
                    throw new InterruptedIOException("interrupted while waiting for " + name);
                }
            }
        }
    }
}
