package org.bolabaden.outrider.features.outputs.haproxy.files;

import java.io.IOException;
import java.net.BindException;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.StandardProtocolFamily;
import java.net.StandardSocketOptions;
import java.net.UnknownHostException;
import java.nio.channels.SocketChannel;
import java.nio.channels.UnsupportedAddressTypeException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import org.bolabaden.outrider.core.haproxy.cfg.BindAddress;
import org.bolabaden.outrider.support.names.HostName;
import org.bolabaden.outrider.support.process.SocketOwners;
import org.jspecify.annotations.Nullable;

/**
 * Binds addresses for a moment, as HAProxy would ({@code SO_REUSEPORT}). It never listens, so no connection arrives
 * here.
 *
 * <p>An instance serves one rendering. It reads the IPv6 listeners at most once, because the kernel walks through all
 * connections of the host for each reading.
 */
final class TrialPortBinder {
    private static final Path OUR_NETWORK = Path.of("/proc/self/net");

    /** The start of the message for a port on which another program listens. */
    static final String HELD = "the port is in use by another program";

    private @Nullable Set<Integer> ipv6Listeners;

    /**
     * Returns why a HAProxy that has those binds could not bind the address. A HAProxy of another user blocks a trial
     * with its own listener, as when a port becomes public or private. The kernel's list of listeners decides then.
     */
    Optional<String> fault(BindAddress bind, Set<BindAddress> haproxyBinds) {
        if (haproxyBinds.contains(bind)) {
            return Optional.empty();
        }
        List<BindAddress> own = haproxyBinds.stream().filter(bind::overlaps).toList();
        return fault(bind)
                .filter(fault -> own.isEmpty()
                        || !fault.startsWith(HELD)
                        || (!bind.isSpecific() && hasOtherListener(bind, own)));
    }

    private static boolean hasOtherListener(BindAddress bind, List<BindAddress> own) {
        List<InetAddress> known = own.stream()
                .flatMap(one -> HostName.literal(one.host()).stream())
                .toList();
        try {
            return SocketOwners.read(bind.port())
                    .isListening(at -> (at instanceof Inet6Address) == bind.ipv6()
                            && !at.isAnyLocalAddress()
                            && !known.contains(at));
        } catch (IOException unreadable) {
            return false;
        }
    }

    /** Returns why HAProxy could not bind the address. It is empty if HAProxy could, or if this process cannot tell. */
    Optional<String> fault(BindAddress bind) {
        if (bind.host().equals("::") && !ipv6Listeners().contains(bind.port())) {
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
            return Optional.of("the host " + bind.host() + " does not resolve on this machine");
        } catch (IOException | UnsupportedOperationException | UnsupportedAddressTypeException unable) {
            // This process lacks IPv6 or SO_REUSEPORT, which says nothing about the bind.
            return Optional.empty();
        }
    }

    private Set<Integer> ipv6Listeners() {
        if (ipv6Listeners == null) {
            ipv6Listeners = TemplateEnvironment.listeners(OUR_NETWORK);
        }
        return ipv6Listeners;
    }

    private static Optional<String> reason(BindAddress bind, String message) {
        if (message.contains("in use")) {
            return Optional.of(HELD + "; stop that program, or give another port or address to bind");
        }
        if (message.contains("cannot assign")) {
            return Optional.of(bind.host() + " is not an address of this machine; give one that is, or *");
        }
        // Other bind errors, such as "permission denied", are not reported: HAProxy may have more rights than we do.
        return Optional.empty();
    }
}
