package org.bolabaden.outrider.haproxy;

import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.StandardProtocolFamily;
import java.net.StandardSocketOptions;
import java.net.UnknownHostException;
import java.nio.channels.SocketChannel;
import java.nio.channels.UnsupportedAddressTypeException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Supplier;
import org.bolabaden.outrider.render.Candidate;
import org.bolabaden.outrider.render.OutputCheck;
import org.bolabaden.outrider.render.Proxy;

/**
 * Finds the faults that {@code haproxy -c} cannot: an address that is not this machine's, a port that another program
 * holds, and a port that is bound twice. HAProxy would try for 2 s and then go on with its old file.
 *
 * <p>Each address that the files on disk do not bind yet is bound for a moment, as HAProxy would
 * ({@code SO_REUSEPORT}). It is never listened on, so no connection arrives here. The trial is skipped where we may not
 * bind, or where HAProxy runs in another network namespace.
 */
public final class BindCheck implements OutputCheck {
    private static final Path OUR_NETWORK = Path.of("/proc/self/net");

    /** The start of the message for a port on which another program listens. */
    static final String HELD = "the port is held by another program";

    private final HaproxyNetwork network;

    /**
     * Creates the check of bind addresses.
     *
     * @param worker the process id of HAProxy's worker; while it is unknown, HAProxy is assumed to share our network
     */
    public BindCheck(Supplier<OptionalLong> worker) {
        this.network = new HaproxyNetwork(worker);
    }

    @Override
    public List<String> problems(List<Candidate> candidates) {
        List<Candidate> ours = candidates.stream()
                .filter(candidate -> candidate.proxy() == Proxy.HAPROXY)
                .toList();
        List<String> problems = new ArrayList<>();
        Set<BindAddress> known = onDisk(ours);
        Map<BindAddress, Path> seen = new HashMap<>();
        boolean sameNetwork = network.isOurs();
        for (Candidate candidate : ours) {
            Path output = candidate.template().output();
            for (BindAddress bind : BindAddress.parse(candidate.text())) {
                Path first = seen.putIfAbsent(bind, output);
                if (first != null) {
                    problems.add(output + ": bind " + bind + ": is bound twice, "
                            + (first.equals(output) ? "earlier in this file" : "also in " + first)
                            + "; give one of them another port or address");
                } else if (sameNetwork && !known.contains(bind)) {
                    fault(bind).ifPresent(fault -> problems.add(output + ": bind " + bind + ": " + fault));
                }
            }
        }
        return problems;
    }

    /** Returns the addresses that HAProxy's files on disk bind already; a bind may move from one file to another. */
    private static Set<BindAddress> onDisk(List<Candidate> candidates) {
        Set<BindAddress> known = new HashSet<>();
        for (Candidate candidate : candidates) {
            try {
                known.addAll(
                        BindAddress.parse(Files.readString(candidate.template().output())));
            } catch (NoSuchFileException first) {
                // The file does not exist yet, so all its binds are new.
            } catch (IOException unreadable) {
                // All binds of an unreadable file count as new and are tested. That is harmless: HAProxy's own sockets
                // do not block a test bind.
            }
        }
        return known;
    }

    static Optional<String> fault(BindAddress bind) {
        if (bind.host().equals("::") && !RenderingContext.listeners(OUR_NETWORK).contains(bind.port())) {
            // Skip the trial bind of "::" if nothing listens for IPv6 at this port. The trial would cover IPv4 too,
            // where HAProxy itself may hold the port.
            return Optional.empty();
        }
        try (SocketChannel channel =
                SocketChannel.open(bind.ipv6() ? StandardProtocolFamily.INET6 : StandardProtocolFamily.INET)) {
            channel.setOption(StandardSocketOptions.SO_REUSEADDR, true);
            channel.setOption(StandardSocketOptions.SO_REUSEPORT, true);
            channel.bind(new InetSocketAddress(InetAddress.getByName(bind.literal()), bind.port()));
            return Optional.empty();
        } catch (BindException refused) {
            return reason(bind, String.valueOf(refused.getMessage()).toLowerCase(Locale.ROOT));
        } catch (UnknownHostException unknown) {
            return Optional.of("the host " + bind.host() + " has no address here");
        } catch (IOException | UnsupportedOperationException | UnsupportedAddressTypeException unable) {
            // This process lacks IPv6 or SO_REUSEPORT, which says nothing about the bind.
            return Optional.empty();
        }
    }

    private static Optional<String> reason(BindAddress bind, String said) {
        if (said.contains("in use")) {
            return Optional.of(HELD + "; stop that, or give another port or address to bind");
        }
        if (said.contains("cannot assign")) {
            return Optional.of(bind.host() + " is no address of this machine; give one that is, or *");
        }
        // Other bind errors, such as "permission denied", are not reported: HAProxy may have more rights than we do.
        return Optional.empty();
    }
}
