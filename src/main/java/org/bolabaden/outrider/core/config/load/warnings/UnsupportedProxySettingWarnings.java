package org.bolabaden.outrider.core.config.load.warnings;

import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import org.bolabaden.outrider.core.config.RegistrySection;
import org.bolabaden.outrider.core.config.Service;
import org.bolabaden.outrider.core.config.Site;
import org.bolabaden.outrider.core.config.settings.NodeSettings;

/** Warns of service settings that this node's proxy cannot apply. */
final class UnsupportedProxySettingWarnings {
    private UnsupportedProxySettingWarnings() {}

    /** Reports each warning with the path of its key. */
    static void report(NodeSettings settings, Collection<Service> services, BiConsumer<String, String> warn) {
        List<String> inputs =
                settings.templates().stream().map(NodeSettings.Template::kind).toList();
        Set<Integer> byName = services.stream()
                .filter(service -> !service.site().reach().hosts().isEmpty())
                .flatMap(service -> service.port().stream().boxed())
                .collect(Collectors.toSet());
        for (Service service : services) {
            BiConsumer<String, String> of =
                    (key, what) -> warn.accept(service.section().key() + "." + service.name() + key, what);
            boolean http = service.section() == RegistrySection.HTTP;
            if (http && inputs.contains("builtin:haproxy-http")) {
                ofHaproxy(service.site(), of);
            }
            if (http && inputs.contains("builtin:traefik-http")) {
                ofTraefik(service, settings.traefik(), of);
            }
            if (!service.site().equals(Site.PLAIN)
                    && (!inputs.isEmpty() || settings.haproxy().socket().isPresent())
                    && inputs.stream()
                            .noneMatch(input -> input.matches(
                                    "builtin:.*-" + service.section().key()))) {
                of.accept(
                        "",
                        "has proxy settings (such as paths, headers or timeouts),"
                                + " but no built-in template applies them on this node; add one under"
                                + " 'templates:' in watcher.yaml, or use service.site in your own template");
            }
            if (!service.protocol().verified()) {
                of.accept(
                        ".tls.verify",
                        "is false, so any machine between the nodes can intercept the traffic; expected tls.ca with"
                                + " the backend's certificate, unless the network is private");
            }
            if (service.hosts().isEmpty() && byName.contains(service.port().orElse(0))) {
                of.accept(
                        ".port",
                        "is shared by SNI, so clients of a server-first protocol such as SMTP or MySQL wait 2 s for"
                                + " the greeting; give such a service its own port");
            }
        }
    }

    private static void ofHaproxy(Site site, BiConsumer<String, String> warn) {
        site.entryPoint()
                .options()
                .ifPresent(options -> warn.accept(
                        ".https.options",
                        "work only in Traefik and may require mTLS, so HAProxy answers 503 for this service; serve"
                                + " it with the template builtin:traefik-http"));
        site.entryPoint()
                .resolver()
                .ifPresent(
                        resolver -> warn.accept(
                                ".https.resolver",
                                "works only in Traefik; for HAProxy, put the certificate into the directory of haproxy.certificate"));
    }

    private static void ofTraefik(Service service, NodeSettings.Traefik traefik, BiConsumer<String, String> warn) {
        Site.EntryPoint entryPoint = service.site().entryPoint();
        if (service.site().maxSessions().isPresent()) {
            warn.accept(
                    ".max_sessions",
                    "works only in HAProxy, and Traefik ignores it; for Traefik, add an inFlightReq middleware to the service");
        }
        if (!service.site().errorPages().isEmpty()) {
            warn.accept(".error_pages", "work only in HAProxy; for Traefik, add an 'errors' middleware to the service");
        }
        if (service.protocol().proxyProtocol() != 0) {
            warn.accept(
                    ".send_proxy",
                    "Traefik cannot send the PROXY protocol to http backends, so they refuse its requests; expected"
                            + " the template builtin:haproxy-http in watcher.yaml,"
                            + " or backends that read X-Forwarded-For");
        }
        if (traefik.httpsEntryPoint().isEmpty()
                && entryPoint.options().or(entryPoint::resolver).isPresent()) {
            warn.accept(
                    ".https",
                    "cannot be applied" + (entryPoint.options().isPresent() ? ", so no client is served" : "")
                            + "; set traefik.https_entrypoint in watcher.yaml");
        }
    }
}
