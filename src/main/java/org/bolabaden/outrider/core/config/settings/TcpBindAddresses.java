package org.bolabaden.outrider.core.config.settings;

import java.net.InetAddress;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * The addresses at which HAProxy binds the ports of tcp services: {@code haproxy.tcp_bind}.
 *
 * @param written as a {@code bind} line takes them: {@code 10.8.0.1}, {@code [fd00::1]}, or {@code *} for all of IPv4;
 *     empty for all addresses of both families
 */
public record TcpBindAddresses(List<String> written) {
    public static final TcpBindAddresses ALL = new TcpBindAddresses(List.of());

    /** Keeps the first spelling of each address, since a port must not be bound twice. */
    public TcpBindAddresses {
        Set<InetAddress> seen = new HashSet<>();
        written = written.stream().filter(one -> seen.add(parse(one))).toList();
    }

    private static InetAddress parse(String address) {
        return InetAddress.ofLiteral(address.equals("*") ? "0.0.0.0" : address.replaceAll("[\\[\\]]", ""));
    }

    /** Returns what stands before the colon of each {@code bind} line. That is an empty text for all addresses. */
    public List<String> beforePort() {
        return written.isEmpty() ? List.of("") : written;
    }

    public List<InetAddress> addresses() {
        return written.stream().map(TcpBindAddresses::parse).toList();
    }

    /** Returns true if HAProxy takes the connections to that address, or to a part of it if it is a wildcard. */
    public boolean overlaps(InetAddress address) {
        return written.isEmpty()
                || address.isAnyLocalAddress()
                || written.stream()
                        .map(TcpBindAddresses::parse)
                        .anyMatch(bound -> bound.isAnyLocalAddress() || bound.equals(address));
    }
}
