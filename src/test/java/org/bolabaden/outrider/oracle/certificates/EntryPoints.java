package org.bolabaden.outrider.oracle.certificates;

import com.fasterxml.jackson.databind.node.ObjectNode;
import org.bolabaden.outrider.endtoend.rig.FleetNode;
import org.bolabaden.outrider.endtoend.rig.YamlFile;

/**
 * How the owner has changed the entry points of the installer's traefik.yml. One Traefik has one kind, so each round
 * has one.
 */
enum EntryPoints {
    AS_INSTALLED,
    REDIRECTION_INTO_A_LIST,
    TLS_OPTIONS,
    RESOLVER_AT_THE_ENTRY_POINT,
    ROUTER_THAT_REDIRECTS_ALL,
    STRICT_SNI,
    LOGIN_AT_BOTH,
    CLIENT_CERTIFICATES;

    private static final String SHARED = """
            http:
              middlewares:
                login: {basicAuth: {users: ['ada:{SHA}W6ph5Mm5Pz8GgiULbPgzG37mj9g=']}}
                office: {ipAllowList: {sourceRange: [192.168.7.0/24, 127.0.0.1]}}
                secure: {redirectScheme: {scheme: https}}
            tls:
              options:
                modern: {minVersion: VersionTLS12}
                staff: {clientAuth: {clientAuthType: RequireAnyClientCert}}
            """;

    private static final String CATCH_ALL = """
            http:
              routers:
                redirect-all: {rule: 'HostRegexp(`.+`)', entryPoints: [web], priority: 9223372036854774000, middlewares: [secure], service: noop@internal}
            """;

    void apply(FleetNode node) {
        node.label("shared", SHARED);
        YamlFile traefik =
                node.installed().traefikYml().add("entryPoints: {admin: {address: ':8443'}, mqtt: {address: ':8883'}}");
        switch (this) {
            case AS_INSTALLED -> {}
            case REDIRECTION_INTO_A_LIST -> redirectingTo(traefik, "{middlewares: [office@file]}");
            case TLS_OPTIONS -> redirectingTo(traefik, "{tls: {options: modern@file}}");
            case RESOLVER_AT_THE_ENTRY_POINT -> redirectingTo(traefik, "{tls: {certResolver: http}}");
            case CLIENT_CERTIFICATES -> redirectingTo(traefik, "{tls: {options: staff@file}}");
            case STRICT_SNI -> {
                redirectingTo(traefik, "{}");
                node.label("strict", "tls: {options: {default: {sniStrict: true}}}");
            }
            case ROUTER_THAT_REDIRECTS_ALL -> node.label("redirect-all", CATCH_ALL);
            case LOGIN_AT_BOTH ->
                traefik.add(
                        "entryPoints: {web: {http: {middlewares: [login@file]}}, websecure: {http: {middlewares: [login@file]}}}");
        }
    }

    /** Gives the redirection Traefik's default priority, which goes before every router of a user. */
    private static void redirectingTo(YamlFile traefik, String http) {
        traefik.change(tree ->
                        ((ObjectNode) tree.at("/entryPoints/web/http/redirections/entryPoint")).remove("priority"))
                .add("entryPoints: {websecure: {http: " + http + "}}");
    }
}
