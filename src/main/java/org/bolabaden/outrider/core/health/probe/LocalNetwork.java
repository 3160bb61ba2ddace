package org.bolabaden.outrider.core.health.probe;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * This machine's addresses and gateways.
 *
 * @param addresses the addresses of all its interfaces
 * @param gateways its default gateways
 */
public record LocalNetwork(Set<InetAddress> addresses, List<InetAddress> gateways) {
    /** The placeholder until this machine's addresses and gateways have been read. */
    public static final LocalNetwork UNKNOWN = new LocalNetwork(Set.of(), List.of());

    private static final Path IPV4 = Path.of("/proc/net/route");
    private static final Path IPV6 = Path.of("/proc/net/ipv6_route");

    public LocalNetwork {
        addresses = Set.copyOf(addresses);
        gateways = List.copyOf(gateways);
    }

    /**
     * Reads the addresses and gateways again. This may take milliseconds, so do not call it on an event loop.
     *
     * <p>A link that goes down loses its default route, just when the gateway is needed most. So while there is no
     * gateway, the previous ones are kept. Anything that cannot be read is kept too.
     */
    public LocalNetwork readAgain() {
        List<InetAddress> found = new ArrayList<>();
        boolean littleEndian = ByteOrder.nativeOrder() == ByteOrder.LITTLE_ENDIAN;
        found.addAll(read(IPV4, lines -> DefaultGatewayReader.ofIpv4(lines, littleEndian)));
        found.addAll(read(IPV6, DefaultGatewayReader::ofIpv6));
        return new LocalNetwork(
                readAddresses(),
                found.isEmpty() ? gateways : found.stream().distinct().toList());
    }

    /**
     * Whether the address is another machine's: not loopback, not the unspecified one, and none of this machine's own.
     */
    public boolean isRemote(InetAddress address) {
        return !address.isLoopbackAddress() && !address.isAnyLocalAddress() && !addresses.contains(address);
    }

    private Set<InetAddress> readAddresses() {
        try (Stream<NetworkInterface> interfaces = NetworkInterface.networkInterfaces()) {
            return interfaces.flatMap(NetworkInterface::inetAddresses).collect(Collectors.toSet());
        } catch (SocketException unreadable) {
            return addresses;
        }
    }

    private static List<InetAddress> read(Path table, Function<Stream<String>, List<InetAddress>> parse) {
        try (Stream<String> lines = Files.lines(table)) {
            return parse.apply(lines);
        } catch (IOException | UncheckedIOException notThere) {
            // The routing table is missing on other systems than Linux, and without IPv6.
            return List.of();
        }
    }
}
