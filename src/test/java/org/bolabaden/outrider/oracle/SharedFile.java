package org.bolabaden.outrider.oracle;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import org.bolabaden.outrider.endtoend.rig.AuthServer;
import org.bolabaden.outrider.endtoend.rig.FleetNode;
import org.bolabaden.outrider.endtoend.rig.Source;

/**
 * The file that every host has in its dynamic directory: TLS options, middlewares for all, and routers without a named
 * host.
 */
final class SharedFile {
    /** The container behind the catch-alls, which every node has and which serves every client. */
    static final String CATCH_ALL = "fallback";

    static final List<String> MIDDLEWARES =
            List.of("secure-headers", "sso", "password", "lan", "lan-and-cdn", "protected");

    private SharedFile() {}

    /** Priorities that the routers here may have; the wildcard's is the length of its rule. */
    static Set<Integer> priorities(Installation installation) {
        return Set.of(hasLowCatchAll(installation) ? 1 : 5, 21, 900);
    }

    private static boolean hasLowCatchAll(Installation installation) {
        return installation.has(Trait.CATCH_ALL) && installation.has(Trait.LOW_CATCH_ALL);
    }

    static String of(Installation installation, FleetNode host) {
        ObjectNode file = (ObjectNode) Yaml.read(
                """
                tls:
                  options: {modern: {minVersion: VersionTLS12}}
                http:
                  middlewares:
                    secure-headers: {headers: {stsSeconds: 31536000, frameDeny: true}}
                    sso: {forwardAuth: {address: '%s', authResponseHeaders: [Remote-User]}}
                    password: {basicAuth: {users: ['%s']}}
                    lan: {ipAllowList: {sourceRange: [10.0.0.0/8, 192.168.0.0/16]}}
                    lan-and-cdn: {ipAllowList: {sourceRange: [10.0.0.0/8, %s]}}
                    protected: {chain: {middlewares: [secure-headers, sso]}}
                  services: {errors: %s, fallback: %s}
                """,
                AuthServer.SPARES_LAN,
                AuthServer.BASIC_USER,
                Source.CDN.address(),
                host.service("errors"),
                host.service(CATCH_ALL));
        if (installation.has(Trait.SNI_STRICT)) {
            file.withObject("/tls/options/default").put("sniStrict", true);
            file.withObject("/tls/options/modern").put("sniStrict", true);
        }
        router(
                installation,
                Trait.CATCH_ALL,
                file,
                hasLowCatchAll(installation)
                        ? "rule: 'PathPrefix(`/`)', priority: 1"
                        : "rule: 'HostRegexp(`.+`)', priority: 5");
        router(installation, Trait.PATH_OF_ALL_HOSTS, file, "rule: 'PathPrefix(`/.well-known`)', priority: 900");
        router(installation, Trait.WILDCARD_HOST, file, "rule: 'Host(`*.example.org`)', middlewares: [password]");
        return Yaml.write(file);
    }

    private static void router(Installation installation, Trait trait, ObjectNode file, String keys) {
        if (installation.has(trait)) {
            String syntax = installation.has(Trait.OLD_RULE_SYNTAX) ? ", ruleSyntax: v3" : "";
            String name = trait.name().toLowerCase(Locale.ROOT).replace('_', '-');
            file.withObject("/http/routers")
                    .set(name, Yaml.read("{%s, entryPoints: [websecure], tls: {}, service: fallback%s}", keys, syntax));
        }
    }
}
