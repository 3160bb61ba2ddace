package org.bolabaden.outrider.sidecar;

import java.security.NoSuchAlgorithmException;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;
import org.bolabaden.outrider.config.registry.AddressRule;
import org.bolabaden.outrider.config.registry.NodeName;
import org.bolabaden.outrider.config.registry.Registry;
import org.bolabaden.outrider.config.registry.Section;
import org.bolabaden.outrider.health.probe.ProbeSettings;
import org.bolabaden.outrider.support.observe.Version;

/** The settings of every probe engine, both in the sidecar and in commands that check once. */
public final class ProbeDefaults {
    private ProbeDefaults() {}

    /**
     * Returns the settings of a probe engine.
     *
     * @param node this node's name
     * @param registry tells which services are known by host name; it is asked when backends are handed over
     * @param addresses decides which addresses of a name may be connected to
     */
    public static ProbeSettings settings(
            NodeName node, Supplier<Registry> registry, int maxConcurrent, AddressRule addresses) {
        return new ProbeSettings(
                Math.max(1, maxConcurrent),
                "outrider/" + Version.number(),
                ProbeDefaults::systemTrust,
                name -> registry.get()
                        .service(name)
                        .map(service -> service.section() == Section.HTTP)
                        .orElse(false),
                node,
                addresses);
    }

    private static SSLContext systemTrust() {
        try {
            SSLContext trust = SSLContext.getDefault();
            // TLS sessions are kept for only a minute. A resumed session is not verified again, so an expired
            // certificate would otherwise pass for a day.
            trust.getClientSessionContext().setSessionTimeout(60);
            return trust;
        } catch (NoSuchAlgorithmException missing) {
            throw new IllegalStateException("this Java has no TLS", missing);
        }
    }
}
