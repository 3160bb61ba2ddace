package org.bolabaden.outrider.features.outputs.render.model;

import io.quarkus.runtime.annotations.RegisterForReflection;
import java.net.InetAddress;
import java.util.List;
import org.bolabaden.outrider.core.config.values.AddressRange;
import org.bolabaden.outrider.support.names.HostName;

/**
 * One server of a service, as templates see it.
 *
 * @param name its stable name, {@code host:port}
 * @param host where to connect to by the registry: the address of its node where one is given, else its own host
 * @param address where to connect to now: an IP address, or the host while none is known
 * @param resolved whether the address is an IP address
 * @param ipv6 whether the address is an IPv6 address, which some places want in brackets
 * @param port 1 to 65535
 * @param node the node it runs on
 * @param local whether that is this node
 * @param backup whether it stands by while local ones serve
 * @param up whether it may serve now: healthy, and neither drained nor in maintenance
 * @param held whether it is kept out because it flaps, though its checks pass
 * @param state {@code ready}, {@code drain} or {@code maint}
 * @param weight its share now, 0 to 256
 * @param fullWeight its share by the registry, 0 to 256
 * @param url its URL, when it is reached through its node's edge; else empty
 * @param tls whether it is reached by TLS
 * @param serverName the name to ask for and to verify by TLS; empty: no TLS
 * @param reason why it is in this state, one line of text
 * @param single whether it is a {@code single} copy in a fleet, which may be replaced while this host is off
 */
@RegisterForReflection
public record ServerModel(
        String name,
        String host,
        String address,
        boolean resolved,
        boolean ipv6,
        int port,
        String node,
        boolean local,
        boolean backup,
        boolean up,
        boolean held,
        String state,
        int weight,
        int fullWeight,
        String url,
        boolean tls,
        String serverName,
        String reason,
        boolean single)
        implements DocumentedTemplateType {

    private static final List<String> HANDED_OUT = List.of("10.0.0.0/8", "172.16.0.0/12", "192.168.0.0/16", "fc00::/7");

    /**
     * Whether HAProxy can verify the certificate against the server name. HAProxy ignores the IP addresses in a
     * certificate.
     */
    public boolean verifiedByName() {
        return !HostName.isAddress(serverName);
    }

    /**
     * Stands in a site that has no server, since templates need one. It is disabled, and its port refuses connections
     * at once.
     */
    static final ServerModel NONE = new ServerModel(
            "none",
            "127.0.0.1",
            "127.0.0.1",
            true,
            false,
            1,
            "",
            false,
            false,
            false,
            false,
            "maint",
            0,
            1,
            "",
            false,
            "",
            "no container may serve",
            false);

    static final ServerModel ANY = new ServerModel(
            "any:1", "any", "any", false, false, 1, "any", false, false, true, false, "ready", 1, 1, "", false, "", "",
            false);

    /**
     * The {@code Host} header for a request through the server's node's edge. As in a browser, the usual port is left
     * out.
     */
    public String hostHeader() {
        return name.replaceFirst(":443$", "").replaceFirst(":80$", "");
    }

    /** The server's present address with its port; an IPv6 address is in brackets. */
    public String target() {
        return (ipv6 ? "[" + address + "]" : address) + ":" + port;
    }

    /** The server's host from the registry with its port; an IPv6 address is in brackets. */
    public String endpoint() {
        return (host.indexOf(':') >= 0 ? "[" + host + "]" : host) + ":" + port;
    }

    /**
     * Whether the address was looked up and is a private one, which Docker or DHCP may give to another name at a
     * reboot.
     */
    public boolean movable() {
        return resolved
                && !HostName.isAddress(host)
                && AddressRange.areWith(InetAddress.ofLiteral(address), HANDED_OUT);
    }

    /** Whether a HAProxy that starts must leave it out until Outrider lets it in. */
    public boolean waitsAtStart() {
        return single && local;
    }

    ServerModel structure() {
        return new ServerModel(
                name,
                host,
                host,
                false,
                false,
                port,
                node,
                local,
                backup,
                true,
                false,
                "ready",
                fullWeight,
                fullWeight,
                url,
                tls,
                serverName,
                "",
                false);
    }
}
