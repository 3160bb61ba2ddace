package org.bolabaden.outrider.cli.importing.traefik;

import java.time.Duration;
import java.util.List;
import org.bolabaden.outrider.cli.importing.draft.ImportedServiceDraft;
import org.bolabaden.outrider.core.config.yaml.DurationText;
import org.bolabaden.outrider.features.fleet.traefik.model.Protocol;
import org.bolabaden.outrider.features.fleet.traefik.model.TraefikConfigTree;

/**
 * Converts a servers transport of Traefik into keys of services.yaml, which say how the edge connects to the backends.
 */
record ServersTransportConverter(MergedTraefikSources sources, ImportedServiceDraft draft) {
    /**
     * Converts the transport of that name, or the default one of the static configuration.
     *
     * @param https whether a server speaks TLS
     */
    void convert(Protocol protocol, String name, boolean https) {
        boolean usual = name.matches("|default(@internal)?");
        TraefikConfigTree transport = usual ? TraefikConfigTree.MISSING : sources.transport(protocol, name);
        if (usual && protocol == Protocol.HTTP && https) {
            transport = sources.settings.tree().at("serversTransport");
        } else if (!usual && !transport.exists()) {
            draft.lacks("the serversTransport " + name);
        }
        UnconvertedKeyTracker keys = new UnconvertedKeyTracker(transport);
        List<String> cas = keys.take("rootCAs").texts();
        if (keys.take("insecureSkipVerify").exists()) {
            draft.mapping("tls").put("verify", false);
        } else if (!cas.isEmpty()) {
            draft.mapping("tls").put("ca", cas.getFirst());
            cas.stream().skip(1).findAny().ifPresent(more -> draft.lacks("all rootCAs but the first"));
        }
        keys.dropped("serverName")
                .forEach(key ->
                        draft.mapping("tls").put("server_name", keys.take(key).text()));
        DurationText.parse(keys.take("forwardingTimeouts.responseHeaderTimeout").text())
                .filter(Duration::isPositive)
                .ifPresent(time -> draft.keys.put("timeout", DurationText.of(time)));
        sendProxy(keys.take("proxyProtocol"));
        keys.dropped(
                        "forwardingTimeouts.dialTimeout forwardingTimeouts.idleConnTimeout forwardingTimeouts.readIdleTimeout"
                                + " forwardingTimeouts.pingTimeout maxIdleConnsPerHost disableHTTP2 certificates minVersion maxVersion"
                                + " cipherSuites dialTimeout dialKeepAlive terminationDelay")
                .forEach(draft::lacks);
        keys.rest().forEach(key -> draft.close("the key " + key + " of the serversTransport " + name));
    }

    void sendProxy(TraefikConfigTree settings) {
        if (settings.exists()) {
            draft.keys.put("send_proxy", "v" + settings.at("version").node().asInt(2));
        }
    }
}
