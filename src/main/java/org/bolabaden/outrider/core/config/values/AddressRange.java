package org.bolabaden.outrider.core.config.values;

import io.smallrye.common.net.CidrAddress;
import io.smallrye.common.net.Inet;
import java.net.InetAddress;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.bolabaden.outrider.support.names.HostName;

/**
 * A range of IP addresses, such as {@code 10.8.0.0/24}, or a single address.
 *
 * @param first an address in the range
 * @param bits the length of the prefix
 */
public record AddressRange(InetAddress first, int bits) {
    /**
     * The private ranges, from which no client on the internet comes, in a form that both HAProxy and Traefik accept.
     */
    public static final List<String> PRIVATE =
            List.of("10.0.0.0/8", "172.16.0.0/12", "192.168.0.0/16", "100.64.0.0/10", "127.0.0.0/8", "fc00::/7", "::1");

    /** Parses an address or a CIDR range. Returns empty if the text is neither. */
    public static Optional<AddressRange> parse(String text) {
        int slash = text.indexOf('/');
        String address = slash < 0 ? text : text.substring(0, slash);
        if (!HostName.isAddress(address)) {
            return Optional.empty();
        }
        InetAddress first = InetAddress.ofLiteral(address);
        String bits = slash < 0 ? "/" + first.getAddress().length * Byte.SIZE : text.substring(slash);
        // The library would take a sign before the length, which the proxies refuse.
        return Optional.of(bits)
                .filter(length -> length.matches("/[0-9]{1,3}"))
                .map(length -> Inet.parseCidrAddress(first.getHostAddress() + length))
                .map(range -> new AddressRange(first, range.getNetmaskBits()));
    }

    /** Returns whether one of the ranges, given as text, contains the address. */
    public static boolean areWith(InetAddress address, List<String> ranges) {
        return ranges.stream().flatMap(range -> parse(range).stream()).anyMatch(range -> range.has(address));
    }

    /**
     * Returns the IP allowlist that admits the clients which both lists admit. An empty list admits all, so lists
     * without a common address give one that no client has.
     */
    public static List<String> narrowed(List<String> one, List<String> other) {
        if (one.isEmpty() || other.isEmpty()) {
            return one.isEmpty() ? other : one;
        }
        List<String> both =
                Stream.concat(within(one, other), within(other, one)).distinct().toList();
        return both.isEmpty() ? List.of("0.0.0.0/32") : both;
    }

    private static Stream<String> within(List<String> ranges, List<String> outer) {
        return ranges.stream()
                .filter(text ->
                        parse(text).filter(range -> range.isWithin(outer)).isPresent());
    }

    /** Returns whether one of the ranges, given as text, contains this whole range. */
    public boolean isWithin(List<String> ranges) {
        return ranges.stream()
                .flatMap(range -> parse(range).stream())
                .anyMatch(range -> range.bits <= bits && range.has(first));
    }

    /** Returns whether this range shares an address with one of the ranges, given as text. */
    public boolean overlaps(List<String> ranges) {
        return ranges.stream()
                .flatMap(range -> parse(range).stream())
                .anyMatch(range -> range.has(first) || has(range.first));
    }

    /** Returns whether this range contains the address. */
    boolean has(InetAddress address) {
        return CidrAddress.create(first.getAddress(), bits).matches(address.getAddress());
    }

    /** Returns the range in CIDR notation, which both HAProxy and Traefik accept. */
    @Override
    public String toString() {
        return first.getHostAddress() + "/" + bits;
    }
}
