package org.bolabaden.outrider.render;

import io.quarkus.runtime.annotations.RegisterForReflection;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;

/**
 * The HAProxy beside us. Texts are empty when not configured.
 *
 * @param global whether this file shall have the {@code global} section: of several files for HAProxy the first
 * @param socket the runtime API as {@code stats socket} takes it: a path, or {@code ipv4@address:port}
 * @param masterSocket the master's, for the comment on how to start it: {@code haproxy -W -S …}
 * @param httpBind the bind of plain HTTP, such as {@code :80}
 * @param httpsBind the bind of HTTPS
 * @param certificate the certificate of HTTPS: a file or a directory; without it there is no HTTPS
 * @param tcpBind the address to bind tcp services on, {@code *} for all of IPv4; empty: all addresses
 * @param log where the access log goes, as {@code log} takes it: {@code stdout format raw}, {@code /dev/log}
 * @param ipv6 where IPv6 is bound besides IPv4
 * @param kept what lives on of the user's own configuration
 * @param proxies who comes to the http services with the PROXY protocol
 * @param checksForwarded whether only {@code trustedProxies} may name a client's address in a header
 * @param trustedProxies their address ranges
 * @param moreCertificates the directory with the certificates of the fleet, if {@code certificate} is another one
 * @param challenges where Outrider answers challenges of HTTP-01, if this node orders certificates
 */
@RegisterForReflection
public record HaproxyModel(
        boolean global,
        String socket,
        String masterSocket,
        String httpBind,
        String httpsBind,
        String certificate,
        String tcpBind,
        String log,
        Ipv6Model ipv6,
        KeptModel kept,
        List<String> proxies,
        boolean checksForwarded,
        List<String> trustedProxies,
        String moreCertificates,
        String challenges)
        implements ModelPart {
    // Nobody's by IANA, and below those that Linux gives to clients.
    private static final int OWN_PORT = 21_879;

    /** Returns this model with what was found on this machine and in the file before. */
    HaproxyModel completed(Ipv6Model found, KeptModel users) {
        return new HaproxyModel(
                global,
                socket,
                masterSocket,
                httpBind,
                httpsBind,
                certificate,
                tcpBind,
                log,
                found,
                users,
                proxies,
                checksForwarded,
                trustedProxies,
                moreCertificates,
                challenges);
    }

    /** What plain HTTP binds, one {@code bind} each. */
    public List<String> httpBinds() {
        return ipv6.binds(httpBind);
    }

    /** What HTTPS binds, one {@code bind} each. */
    public List<String> httpsBinds() {
        return ipv6.binds(httpsBind);
    }

    /** What a tcp service of that port binds, one {@code bind} each. */
    public List<String> tcpBinds(int port) {
        return ipv6.binds(tcpBind + ":" + port);
    }

    /**
     * Where HAProxy listens for itself: an address of loopback that each HAProxy of a machine has for itself. Not an
     * abstract socket (abns@), with which 2.6 crashes when it is replaced by {@code -sf}.
     */
    public String ownBind() {
        return loopback(Objects.hash(socket, masterSocket, httpBind, httpsBind));
    }

    /** The same, where it ends the TLS of that service. */
    public String tlsBind(String service) {
        return loopback(
                HexFormat.fromHexDigits(FileContent.of(ownBind() + service).fingerprint(), 0, 8));
    }

    /** The same, for the listener that it needs when it has no port to bind. */
    public String idleBind() {
        return loopback(Objects.hash(ownBind(), tcpBind));
    }

    private static String loopback(int hash) {
        return "127.%d.%d.%d:%d".formatted(hash >>> 24, hash >>> 16 & 0xff, 1 + Math.floorMod(hash, 254), OWN_PORT);
    }

    /** Whether the proxies write an access log. */
    public boolean logs() {
        return !log.isEmpty() || kept.logs();
    }

    /** What stands behind the host in a URL of HTTPS: {@code :8443}; empty for the usual port. */
    public String httpsPort() {
        String port = httpsBind.substring(httpsBind.lastIndexOf(':'));
        return port.equals(":443") ? "" : port;
    }
}
