package org.bolabaden.outrider.core.config.load.warnings;

import java.util.function.BiConsumer;
import org.bolabaden.outrider.core.config.PeerList;
import org.bolabaden.outrider.core.config.Registry;
import org.bolabaden.outrider.core.config.settings.CertificatePaths;
import org.bolabaden.outrider.core.config.settings.NodeSettings;

/** Warns of settings that are valid but keep {@code certificates:} from working. */
final class CertificateSettingsWarnings {
    private CertificateSettingsWarnings() {}

    static void report(NodeSettings settings, Registry registry, BiConsumer<String, String> warn) {
        if (settings.certificates().isEmpty()) {
            return;
        }
        if (settings.peers().tokenFile().isEmpty()
                && !PeerList.of(settings, registry).isEmpty()) {
            warn.accept(
                    "peers.token_file",
                    "is not set, so no certificate is shared with the other nodes; set it to a file with the"
                            + " same long token on all nodes");
        }
        boolean haproxy = CertificatePaths.haproxyDirectory(settings).isPresent();
        if (!haproxy && CertificatePaths.traefikFile(settings).isEmpty()) {
            warn.accept(
                    "certificates",
                    "are not used by any proxy on this node; expected builtin:traefik-http or builtin:haproxy-http"
                            + " under 'templates:' in watcher.yaml");
        }
        if (haproxy && settings.haproxy().socket().isEmpty()) {
            warn.accept(
                    "haproxy.socket",
                    "is not set, so HAProxy needs a reload for each renewed certificate; set it to HAProxy's"
                            + " runtime socket");
        }
    }
}
