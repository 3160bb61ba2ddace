package org.bolabaden.outrider.core.haproxy.socket;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.bolabaden.outrider.core.haproxy.socket.RuntimeSocket.SocketExchange;

/**
 * The runtime API of HAProxy's master process ({@code haproxy -W -S …}): one connection an exchange, each with a
 * deadline. Safe for use by several threads.
 */
public final class MasterSocket {
    private final String address;
    private final SocketExchange prompt;
    private final SocketExchange reloading;

    /**
     * Creates the master socket without connecting.
     *
     * @param address a path or {@code host:port}
     * @param deadline the time limit of a reload; HAProxy 3.x answers {@code reload} when the new worker has loaded,
     *     which can take 2 s and more
     * @throws IllegalArgumentException when the address is neither
     */
    public MasterSocket(String address, Duration deadline) {
        this(address, exchange(address, RuntimeSocket.DEFAULT_DEADLINE), exchange(address, deadline));
    }

    /** Creates a master socket that talks through the given exchanges, for simulations. */
    public MasterSocket(String address, SocketExchange prompt, SocketExchange reloading) {
        this.address = address;
        this.prompt = prompt;
        this.reloading = reloading;
    }

    private static SocketExchange exchange(String address, Duration deadline) {
        return SocketExchange.with(SocketKind.MASTER, address, deadline);
    }

    /**
     * Asks the master for HAProxy's processes.
     *
     * @throws IOException if the master does not answer in time
     */
    public HaproxyProcessList processes() throws IOException {
        return HaproxyProcessList.parse(prompt.request("show proc"));
    }

    /**
     * Tells the master to reload HAProxy.
     *
     * @return the lines that HAProxy logged if it refused, else empty. HAProxy 3.x answers when the new worker has
     *     loaded; 2.6 says nothing, and only {@link #processes()} shows the result.
     * @throws IOException if the master could not be asked; HAProxy was then probably not reloaded
     */
    public Optional<List<String>> reload() throws IOException {
        List<String> lines = reloading.request("reload").lines().toList();
        return lines.stream().anyMatch(line -> line.startsWith("Success=") && !line.equals("Success=1"))
                ? Optional.of(lines)
                : Optional.empty();
    }

    /**
     * Sends commands to one worker through its master.
     *
     * @param pid the worker; HAProxy 3.0 never answers if it does not exist
     * @param commands each gets its own prefix, since the master takes what follows a {@code ;} as its own command
     * @return the responses, each ended by a blank line
     * @throws IOException if no response comes within a second
     */
    public String ask(long pid, List<String> commands) throws IOException {
        return prompt.request(
                commands.stream().map(command -> "@!" + pid + " " + command).collect(Collectors.joining(";")));
    }

    @Override
    public String toString() {
        return address;
    }
}
