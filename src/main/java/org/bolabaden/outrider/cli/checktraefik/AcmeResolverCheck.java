package org.bolabaden.outrider.cli.checktraefik;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.bolabaden.outrider.features.fleet.traefik.model.EntryPoint;
import org.bolabaden.outrider.features.fleet.traefik.model.TraefikConfigTree;

/**
 * Traefik's certificate resolvers. In a fleet the CA may ask any node, and each node needs certificates for the others'
 * names.
 */
final class AcmeResolverCheck {
    private AcmeResolverCheck() {}

    /**
     * Adds to {@code changes} the settings that the resolvers' ACME challenges need. Returns the resolver that should
     * order certificates for the host names of other nodes.
     */
    static Optional<String> check(
            TraefikConfigTree settings,
            Map<String, EntryPoint> entryPoints,
            Optional<EntryPoint> secure,
            RequiredTraefikChanges changes) {
        TraefikConfigTree resolvers = settings.at("certificatesResolvers");
        List<String> names = resolvers.keys().stream()
                .filter(name -> resolvers.at(name, "acme").exists())
                .toList();
        names.forEach(name -> checkChallenge(name, resolvers.at(name, "acme"), entryPoints, changes));
        Optional<String> chosen = secure.map(entryPoint -> entryPoint
                        .definition()
                        .at("http", "tls", "certResolver")
                        .text())
                .filter(name -> !name.isEmpty())
                .or(() -> names.size() == 1 ? Optional.of(names.getFirst()) : Optional.empty());
        if (chosen.isEmpty() && names.size() > 1) {
            changes.warnings.add("Traefik has several certificate resolvers (" + String.join(", ", names)
                    + "): set traefik.cert_resolver in watcher.yaml to the one that should get certificates for the"
                    + " other nodes' sites");
        }
        // Choose no resolver without an HTTPS entry point, or with TLS-ALPN-01: its orders would fail and use up the
        // CA's rate limits.
        return chosen.filter(name -> secure.isPresent()
                && !resolvers.at(name, "acme", "tlsChallenge").exists());
    }

    private static void checkChallenge(
            String name, TraefikConfigTree acme, Map<String, EntryPoint> entryPoints, RequiredTraefikChanges changes) {
        if (acme.at("tlsChallenge").exists()) {
            changes.warnings.add("the resolver " + name + " uses TLS-ALPN-01, which fails whenever the CA asks"
                    + " another node: give it a dnsChallenge or an httpChallenge in place of its tlsChallenge");
        }
        Optional.ofNullable(
                        entryPoints.get(acme.at("httpChallenge", "entryPoint").text()))
                .filter(entryPoint ->
                        !entryPoint.definition().at("allowACMEByPass").exists())
                .map(entryPoint -> RequiredTraefikSetting.on("entryPoints", entryPoint.name(), "allowACMEByPass"))
                .filter(setting -> !changes.settings.contains(setting))
                .ifPresent(changes.settings::add);
    }
}
