package org.bolabaden.outrider.core.sidecar;

import java.util.Optional;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;
import org.bolabaden.outrider.core.config.OutboundAddressPolicy;
import org.bolabaden.outrider.core.config.Registry;
import org.bolabaden.outrider.core.config.RegistrySection;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.core.health.probe.ProbeSettings;
import org.bolabaden.outrider.support.observe.Version;
import org.bolabaden.outrider.support.tls.SystemTrustManager;
import org.jspecify.annotations.Nullable;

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
            NodeName node, Supplier<Registry> registry, int maxConcurrent, OutboundAddressPolicy addresses) {
        return new ProbeSettings(
                Math.max(1, maxConcurrent),
                Version.userAgent(),
                new HostTrust(),
                name -> registry.get()
                        .service(name)
                        .map(service -> service.section() == RegistrySection.HTTP)
                        .orElse(false),
                node,
                addresses);
    }

    /** Makes the context for the host's roots at the first check that needs it. */
    private static final class HostTrust implements Supplier<SSLContext> {
        // A resumed session is not verified again, so with the JDK's default an expired certificate would pass for a
        // day.
        private static final int SESSION_SECONDS = 60;

        private @Nullable SSLContext made;

        @Override
        public synchronized SSLContext get() {
            SSLContext context = made;
            if (context == null) {
                context = SystemTrustManager.context(Optional.empty());
                context.getClientSessionContext().setSessionTimeout(SESSION_SECONDS);
                made = context;
            }
            return context;
        }
    }
}
