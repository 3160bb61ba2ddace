package org.bolabaden.outrider.process;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Whose the TCP sockets of this machine are, as {@code /proc/net/tcp} and {@code tcp6} tell everybody: those of this
 * process' own network namespace.
 */
public final class SocketOwners {
    private static final Path IPV4 = Path.of("/proc/self/net/tcp");
    private static final Path IPV6 = Path.of("/proc/self/net/tcp6");
    // include/net/tcp_states.h
    private static final int LISTEN = 10;

    // sl, local_address, rem_address, st, queues, timer, retransmissions, uid, …
    private static final int LOCAL = 1;
    private static final int REMOTE = 2;
    private static final int STATE = 3;
    private static final int UID = 7;
    private static final int INODE = 9;
    private static final int HEX = 16;
    private static final int WORD = 4;

    private final List<Row> rows;

    private static final Path OPEN = Path.of("/proc/self/fd");

    private record Row(InetSocketAddress local, InetSocketAddress remote, boolean listening, int uid, long inode) {}

    private SocketOwners(List<Row> rows) {
        this.rows = rows;
    }

    /**
     * Those of one port, as they are at this moment. Of the others, of which a busy proxy has 50,000, none is kept.
     *
     * @throws IOException when the kernel does not tell
     */
    public static SocketOwners read(int port) throws IOException {
        return read(port, List.of(IPV4, IPV6));
    }

    /**
     * As much of them as it takes to tell who has the other end of that connection: each table takes the kernel some
     * milliseconds.
     *
     * @throws IOException when the kernel does not tell
     */
    public static SocketOwners read(InetSocketAddress his, InetSocketAddress ours) throws IOException {
        SocketOwners first = read(ours.getPort(), List.of(IPV4));
        if (first.end(his, ours).isPresent()) {
            return first;
        }
        List<Row> all = new ArrayList<>(first.rows);
        all.addAll(read(ours.getPort(), List.of(IPV6)).rows);
        return new SocketOwners(all);
    }

    private static SocketOwners read(int port, List<Path> tables) throws IOException {
        List<Row> rows = new ArrayList<>();
        for (Path table : tables) {
            if (table.equals(IPV6) && !Files.exists(table)) {
                // A kernel without IPv6 has no such file.
                break;
            }
            try (Stream<String> lines = Files.lines(table, StandardCharsets.US_ASCII)) {
                rows.addAll(rows(lines, port));
            } catch (UncheckedIOException failed) {
                throw failed.getCause();
            }
        }
        return new SocketOwners(rows);
    }

    /** What lines of either file say of that port. */
    static SocketOwners parse(String lines, int port) {
        return new SocketOwners(rows(lines.lines(), port));
    }

    private static List<Row> rows(Stream<String> lines, int port) {
        String written = ":%04X ".formatted(port);
        return lines.filter(line -> line.contains(written))
                .flatMap(line -> row(line).stream())
                .toList();
    }

    private static Optional<Row> row(String line) {
        String[] fields = line.strip().split("\\s+", -1);
        try {
            return Optional.of(new Row(
                    address(fields[LOCAL]),
                    address(fields[REMOTE]),
                    Integer.parseInt(fields[STATE], HEX) == LISTEN,
                    Integer.parseUnsignedInt(fields[UID]),
                    Long.parseLong(fields[INODE])));
        } catch (IllegalArgumentException | IndexOutOfBoundsException | UnknownHostException foreign) {
            return Optional.empty();
        }
    }

    /** {@code 0100007F:23DC}: words of four bytes in the processor's own order, and a port. IPv4 within IPv6 becomes IPv4. */
    private static InetSocketAddress address(String text) throws UnknownHostException {
        int colon = text.indexOf(':');
        byte[] bytes = HexFormat.of().parseHex(text, 0, colon);
        ByteBuffer words = ByteBuffer.wrap(bytes.clone()).order(ByteOrder.nativeOrder());
        ByteBuffer network = ByteBuffer.wrap(bytes);
        for (int at = 0; at < bytes.length; at += WORD) {
            network.putInt(at, words.getInt(at));
        }
        return new InetSocketAddress(InetAddress.getByAddress(bytes), Integer.parseInt(text.substring(colon + 1), HEX));
    }

    /**
     * The users of whom somebody takes connections to that address: of those who listen at the very address, or else of
     * those who listen at all of this machine. Empty: nobody here does.
     */
    public Set<Integer> listeners(InetSocketAddress address) {
        List<Row> there = rows.stream()
                .filter(row -> row.listening() && row.local().getPort() == address.getPort())
                .toList();
        Set<Integer> exact = owners(there, row -> row.local().getAddress().equals(address.getAddress()));
        return exact.isEmpty() ? owners(there, row -> row.local().getAddress().isAnyLocalAddress()) : exact;
    }

    /** The users who listen at that port, at whatever address. */
    public Set<Integer> listeners() {
        return owners(rows, Row::listening);
    }

    private static Set<Integer> owners(List<Row> rows, Predicate<Row> which) {
        return rows.stream().filter(which).map(Row::uid).collect(Collectors.toSet());
    }

    /** Whether somebody takes connections at that port, at whatever address. */
    public boolean isListening() {
        return rows.stream().anyMatch(Row::listening);
    }

    /** Whether the kernel tells nothing of that port, not even who listens there. */
    public boolean isEmpty() {
        return rows.isEmpty();
    }

    /**
     * The user who has the other end of a connection within this machine; empty: that end is not here, or nobody has it any
     * more.
     *
     * @param his the address that he connects from
     * @param ours the address that he connects to
     */
    public Optional<Integer> caller(InetSocketAddress his, InetSocketAddress ours) {
        return end(his, ours).map(Row::uid);
    }

    /**
     * Whether this very process has the other end: it speaks to itself.
     *
     * @param open {@link #openHere()} of before these were read: what was closed since then has no owner here
     */
    public boolean isThisProcess(Set<String> open, InetSocketAddress his, InetSocketAddress ours) {
        return end(his, ours)
                .filter(row -> open.contains("socket:[" + row.inode() + "]"))
                .isPresent();
    }

    // What was closed before all of it was taken is listed on, as root's and without an inode.
    private Optional<Row> end(InetSocketAddress his, InetSocketAddress ours) {
        return rows.stream()
                .filter(row -> !row.listening()
                        && row.inode() != 0
                        && row.local().equals(his)
                        && row.remote().equals(ours))
                .findFirst();
    }

    /** What this process has open, as the kernel writes it. */
    public static Set<String> openHere() {
        Set<String> open = new HashSet<>();
        try (Stream<Path> descriptors = Files.list(OPEN)) {
            descriptors.forEach(descriptor -> {
                try {
                    open.add(Files.readSymbolicLink(descriptor).toString());
                } catch (IOException closed) {
                    return;
                }
            });
        } catch (IOException | UncheckedIOException untold) {
            return open;
        }
        return open;
    }
}
