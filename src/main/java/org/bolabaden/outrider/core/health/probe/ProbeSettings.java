package org.bolabaden.outrider.core.health.probe;

import java.util.function.Predicate;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;
import org.bolabaden.outrider.core.config.OutboundAddressPolicy;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.core.config.values.ServiceName;

/**
 * What the engine needs to know besides the backends.
 *
 * @param maxConcurrent checks with an open connection at once; one beyond it is late, not failed; 1 to 65536
 * @param userAgent the {@code User-Agent} of HTTP checks, {@code outrider/1.0.0 (monitor; bot)}
 * @param tls supplies the trusted CAs for TLS checks of services that name none; asked for each connection, off the
 *     loop, so it may be slow once
 * @param namesHost whether a service's name is a host name (those of the {@code http} section are), which then is the
 *     {@code Host} of its checks; asked on the thread that calls the engine
 * @param node this node's name, told to checks that are commands
 * @param addresses which addresses of a host name may be connected to
 */
public record ProbeSettings(
        int maxConcurrent,
        String userAgent,
        Supplier<SSLContext> tls,
        Predicate<ServiceName> namesHost,
        NodeName node,
        OutboundAddressPolicy addresses) {
    public ProbeSettings {
        if (maxConcurrent < 1 || maxConcurrent > 65_536) {
            throw new IllegalArgumentException("maxConcurrent out of range: " + maxConcurrent + " (1 to 65536)");
        }
        if (!userAgent.matches("[!-~][ -~]*")) {
            throw new IllegalArgumentException("not a User-Agent: '" + userAgent + "' (printable ASCII)");
        }
    }
}
