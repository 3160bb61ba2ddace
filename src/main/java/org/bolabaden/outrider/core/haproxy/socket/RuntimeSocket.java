package org.bolabaden.outrider.core.haproxy.socket;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The client of HAProxy's runtime API. Each exchange has its own connection, so nothing is left over from the previous
 * one and a reloaded worker is found automatically. A caller waits no longer than its deadline, and a
 * {@link LateResponse} is read to its end in the background. Safe for use by several threads.
 */
public final class RuntimeSocket {
    /**
     * The time limit of an exchange. A healthy HAProxy answers within a millisecond or two, so a slower one is gone.
     */
    public static final Duration DEFAULT_DEADLINE = Duration.ofSeconds(1);

    /** The length of a line that fits HAProxy's usual buffer. */
    public static final int MAX_LINE = 15_000;

    private final String address;
    private final SocketExchange exchange;
    private final StateTableReader stateTables;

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
     * @param deadline for a whole exchange, from the connect to the last byte of the response, and once more for each
     *     MiB of it; at least 1 ms
     * @throws IllegalArgumentException when the address is neither a path nor {@code host:port}
     */
    public RuntimeSocket(String address, Duration deadline) {
        this(address, SocketExchange.with(SocketKind.RUNTIME, address, deadline));
    }

    /** Creates a runtime socket that talks through the given exchange, for simulations. */
    public RuntimeSocket(String address, SocketExchange exchange) {
        this(address, exchange, false);
    }

    private RuntimeSocket(String address, SocketExchange exchange, boolean limited) {
        this.address = address;
        this.exchange = exchange;
        this.stateTables = new StateTableReader(this, limited);
    }

    /**
     * Returns a client of the same socket. If HAProxy is followed, its full readings fail past the
     * {@link FollowingLimit}.
     */
    public RuntimeSocket followed(boolean followed) {
        return new RuntimeSocket(address, exchange, followed);
    }

    /**
     * Sends several requests to one worker on one connection.
     *
     * @param requests {@code show …} commands whose responses have no blank line inside
     * @return the responses, one for each request
     * @throws IOException if HAProxy does not answer every request completely and in time
     */
    public List<String> ask(String... requests) throws IOException {
        return shortTables(requests).stream()
                .map(lines -> lines.isEmpty() ? "" : String.join("\n", lines) + "\n")
                .toList();
    }

    /**
     * Asks like {@link #ask}, and returns each response as its lines. This is the form for long tables, of which only
     * one is under way at a time. The other methods do not wait for it.
     */
    public List<List<String>> tables(String... requests) throws IOException {
        return responses(exchange.longLines(String.join(";", requests)), requests);
    }

    List<List<String>> shortTables(String... requests) throws IOException {
        return responses(exchange.lines(String.join(";", requests)), requests);
    }

    /** Returns the length of a line that fits the buffer of the worker which was read last. */
    public int maxLine() {
        return stateTables.buffer().scaled(MAX_LINE);
    }

    /** Returns the only safe way to send {@code show servers state}. */
    public StateTableReader stateTables() {
        return stateTables;
    }

    private static List<List<String>> responses(List<String> lines, String... requests)
            throws UnreadableReplyException {
        List<List<String>> responses = new ArrayList<>();
        int begin = 0;
        for (int at = 0; at < lines.size() - 1; at++) {
            if (lines.get(at).isEmpty()) {
                responses.add(lines.subList(begin, at));
                begin = at + 1;
            }
        }
        boolean whole = begin == lines.size() - 1 && lines.getLast().isEmpty();
        // A worker that dies closes in the middle of a response, and half a table would be taken for all there is.
        if (responses.size() != requests.length || !whole) {
            throw new UnreadableReplyException(
                    requests.length + " answers to '" + String.join(";", requests) + "'", String.join("\n", lines));
        }
        return responses;
    }

    /**
     * Sends one command, which may have a payload, and returns all that HAProxy answers.
     *
     * @throws IOException when HAProxy does not answer in time
     */
    public String request(String command) throws IOException {
        return exchange.request(command);
    }

    /** Sends the commands in their order, and returns what HAProxy said to each. */
    public List<RuntimeReply> send(List<RuntimeApiCommand> commands) throws IOException {
        List<RuntimeReply> replies = new ArrayList<>(commands.size());
        for (List<RuntimeApiCommand> line : pack(commands, maxLine())) {
            String response = exchange.request(
                    String.join(";", line.stream().map(RuntimeApiCommand::line).toList()));
            List<String> texts = line.size() == 1 ? List.of(response) : split(response);
            boolean clear = texts.size() == line.size();
            for (int i = 0; i < line.size(); i++) {
                RuntimeApiCommand command = line.get(i);
                // On HAProxy 2.6 some errors lack their closing blank line, so replies cannot be matched to commands.
                // Each command is then sent again alone, which is safe.
                replies.add(command.parseReply(clear ? texts.get(i) : exchange.request(command.line())));
            }
        }
        return replies;
    }

    /**
     * Groups the commands, in order, into lines of the runtime API. The commands for one backend are split only if they
     * do not fit one line. A single-primary pool's {@code new ready; old maint} always fits, unless it has 25 servers
     * with the longest names.
     */
    public static List<List<RuntimeApiCommand>> pack(List<RuntimeApiCommand> commands, int maxLine) {
        List<List<RuntimeApiCommand>> lines = new ArrayList<>();
        List<RuntimeApiCommand> line = new ArrayList<>();
        int length = 0;
        for (int i = 0; i < commands.size(); i++) {
            RuntimeApiCommand command = commands.get(i);
            int more = command.line().length() + 1;
            boolean begins = i == 0 || !sameBackend(command, commands.get(i - 1));
            int run = begins ? run(commands, i) : more;
            boolean full = length + more >= maxLine || (length + run >= maxLine && run < maxLine);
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

    /** Splits HAProxy's response into replies. Each ends with a blank line, which the last one may lack. */
    static List<String> split(String response) {
        List<String> replies = new ArrayList<>();
        int start = 0;
        for (int at = 0, end = response.indexOf('\n'); end >= 0; at = end + 1, end = response.indexOf('\n', at)) {
            if (end == at) {
                replies.add(response.substring(start, end));
                start = end + 1;
            }
        }
        if (start < response.length()) {
            replies.add(response.substring(start));
        }
        return replies;
    }

    /** Asks whether HAProxy's master process listens at the address. */
    boolean leadsToMaster() {
        try {
            return exchange instanceof Connections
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

    /** Sends one line to a socket of HAProxy and returns the whole response. Safe for use by several threads. */
    @FunctionalInterface
    public interface SocketExchange {
        /**
         * Sends the line, and waits for the whole response.
         *
         * @throws IOException if HAProxy does not answer in time; it may still have carried out the commands
         */
        String request(String line) throws IOException;

        /** Returns the socket's file, if it has one. */
        default Optional<SocketFileDiagnostics> file() {
            return Optional.empty();
        }

        /** Sends the line, and returns the response as {@link ResponseLineBuffer#lines} does. */
        default List<String> lines(String line) throws IOException {
            return ResponseLineBuffer.split(request(line));
        }

        /** Sends a line whose response may be long, when no other such line is under way. */
        default List<String> longLines(String line) throws IOException {
            return lines(line);
        }

        /**
         * Returns an exchange that opens a new connection for each line.
         *
         * @param address in one of the spellings that {@code stats socket} has
         * @param deadline from the connect to the last byte of the response
         * @throws IllegalArgumentException when it is no address
         */
        static SocketExchange with(SocketKind kind, String address, Duration deadline) {
            return Connections.to(kind, address, deadline);
        }
    }
}
