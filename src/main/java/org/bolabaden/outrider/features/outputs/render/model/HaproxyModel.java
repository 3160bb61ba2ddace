package org.bolabaden.outrider.features.outputs.render.model;

import io.quarkus.runtime.annotations.RegisterForReflection;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.values.AddressRange;
import org.bolabaden.outrider.support.files.FileContent;

/**
 * The HAProxy on this node, as templates see it. Texts are empty when not configured.
 *
 * @param global whether this file has the {@code global} section, which the first of several files for HAProxy does
 * @param socket the runtime API as {@code stats socket} takes it: a path, or {@code ipv4@address:port}
 * @param masterSocket the master's socket, for the comment on how to start HAProxy: {@code haproxy -W -S …}
 * @param httpBind the bind of plain HTTP, such as {@code :80}
 * @param httpsBind the bind of HTTPS
 * @param certificate the certificate of HTTPS: a file or a directory; without it there is no HTTPS
 * @param tcpAddresses the addresses to bind tcp services on, {@code *} for all of IPv4; one empty text for all
 *     addresses
 * @param publicPorts the ports of tcp services that are bound on all addresses instead, in ascending order
 * @param publicNodes the other nodes' addresses that are not private
 * @param log where the access log goes, as {@code log} takes it: {@code stdout format raw}, {@code /dev/log}
 * @param ipv6 where IPv6 is bound besides IPv4
 * @param kept the parts of the user's own configuration that are kept
 * @param proxies the senders that come to the http services with the PROXY protocol
 * @param checksForwarded always true; on this condition, users' copies of the built-in template let only {@code trustedProxies} name a client's address
 * @param trustedProxies the address ranges of these proxies
 * @param moreCertificates the directory with the certificates of the fleet, if {@code certificate} is another one
 * @param challenges where Outrider answers HTTP-01 challenges, if this node orders certificates
 */
@RegisterForReflection
public record HaproxyModel(
        boolean global,
        String socket,
        String masterSocket,
        String httpBind,
        String httpsBind,
        String certificate,
        List<String> tcpAddresses,
        List<Integer> publicPorts,
        List<String> publicNodes,
        String log,
        Ipv6Model ipv6,
        PreservedConfigModel kept,
        List<String> proxies,
        boolean checksForwarded,
        List<String> trustedProxies,
        String moreCertificates,
        String challenges)
        implements DocumentedTemplateType {
    // HAProxy's internal listeners use a port that IANA has not assigned, below Linux's ephemeral range.
    private static final int OWN_PORT = 21_879;

    /** Returns this model with the IPv6 support of this machine and the user's sections of the previous file. */
    HaproxyModel completed(Ipv6Model found, PreservedConfigModel users) {
        return new HaproxyModel(
                global,
                socket,
                masterSocket,
                httpBind,
                httpsBind,
                certificate,
                tcpAddresses,
                publicPorts,
                publicNodes,
                log,
                found,
                users,
                proxies,
                checksForwarded,
                trustedProxies,
                moreCertificates,
                challenges);
    }

    /** The addresses for plain HTTP, one for each {@code bind} line. */
    public List<String> httpBinds() {
        return ipv6.binds(httpBind);
    }

    /** The addresses for HTTPS, one for each {@code bind} line. */
    public List<String> httpsBinds() {
        return ipv6.binds(httpsBind);
    }

    /** The first address to bind tcp services on. */
    public String tcpBind() {
        return tcpAddresses.getFirst();
    }

    /**
     * The addresses for a tcp service with that port, one for each {@code bind} line of a section that lacks the {@link
     * #guard}. Without {@code tcp_bind}, only the loopback then keeps a private port private.
     */
    public List<String> tcpBinds(int port) {
        return tcpBind().isEmpty() && !publicPorts.contains(port) ? List.of("127.0.0.1:" + port) : guardedBinds(port);
    }

    /** The addresses for a tcp service with that port, one for each {@code bind} line of a section with the guard. */
    public List<String> guardedBinds(int port) {
        List<String> addresses = publicPorts.contains(port) ? List.of("") : tcpAddresses;
        return addresses.stream()
                .flatMap(address -> ipv6.binds(address + ":" + port).stream())
                .toList();
    }

    /**
     * The lines by which a private port refuses all but private clients, the nodes and this machine. They judge the
     * client's address, because behind NAT and in a bridge network strangers arrive at a private address too.
     */
    public List<String> guard(int port) {
        if (publicPorts.contains(port)) {
            return List.of();
        }
        return Stream.of(
                        Stream.of(
                                "tcp-request connection set-var(sess.dst) dst",
                                "acl private_client src " + String.join(" ", AddressRange.PRIVATE),
                                // HAProxy's src_is_local is true for every client where ip_nonlocal_bind is set.
                                "acl private_client src,strcmp(sess.dst) eq 0"),
                        publicNodes.stream().map(address -> "acl private_client src " + address),
                        Stream.of("tcp-request connection reject unless private_client"))
                .flatMap(lines -> lines)
                .toList();
    }

    /**
     * The address of HAProxy's listener for connections from itself: a loopback address that differs for each HAProxy
     * of a machine. It is no abstract socket (abns@), with which 2.6 crashes when it is replaced by {@code -sf}.
     */
    public String ownBind() {
        return loopback(Objects.hash(socket, masterSocket, httpBind, httpsBind));
    }

    /** The loopback address at which HAProxy terminates the TLS of that service. */
    public String tlsBind(String service) {
        return loopback(
                HexFormat.fromHexDigits(FileContent.of(ownBind() + service).fingerprint(), 0, 8));
    }

    /** The loopback address of the listener that HAProxy needs when it has no port to bind. */
    public String idleBind() {
        return loopback(Objects.hash(ownBind(), tcpBind()));
    }

    private static String loopback(int hash) {
        return "127.%d.%d.%d:%d".formatted(hash >>> 24, hash >>> 16 & 0xff, 1 + Math.floorMod(hash, 254), OWN_PORT);
    }

    /** Whether HAProxy writes an access log. */
    public boolean logs() {
        return !log.isEmpty() || kept.logs();
    }

    /** The port suffix of an HTTPS URL, such as {@code :8443}; empty for port 443. */
    public String httpsPort() {
        String port = httpsBind.substring(httpsBind.lastIndexOf(':'));
        return port.equals(":443") ? "" : port;
    }
}
