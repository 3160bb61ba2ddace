package org.bolabaden.outrider.endtoend.rig;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** Sites that let the private network in and refuse strangers, each by another means of Traefik 3.7. */
public final class ProtectedSites {
    /** Each URL with what a stranger gets at the owner. */
    static final Map<String, Integer> REFUSALS = new TreeMap<>(Map.of(
            Sites.url("list"),
            403,
            Sites.url("rule"),
            404,
            Sites.url("wiki"),
            401,
            Sites.url("chained"),
            401,
            Sites.url("open") + "private/notes",
            401,
            Sites.url("start") + "api/version",
            401,
            Sites.url("nas"),
            403,
            Sites.url("weighted"),
            403,
            Sites.url("child"),
            403));

    private ProtectedSites() {}

    /** Starts them on the node. open.example.org and start.example.org are for everybody, but for one path each. */
    public static void publish(FleetNode owner) {
        owner.label("guarded", """
                http:
                  middlewares:
                    office: {ipAllowList: {sourceRange: [%s]}}
                    sso: {forwardAuth: {address: '%s'}}
                    secured: {chain: {middlewares: [sso]}}
                  services:
                    app: %s
                    nas: {middlewares: [office], loadBalancer: {servers: [{url: '%s'}]}}
                    weighted: {weighted: {services: [{name: nas, weight: 1}]}}
                  routers:
                    open: {rule: 'Host(`open.example.org`)', tls: {}, service: app}
                    private: {rule: 'Host(`open.example.org`) && PathPrefix(`/private`)', tls: {}, service: app, middlewares: [sso]}
                    start: {rule: 'Host(`start.example.org`)', tls: {}, service: app}
                    dashboard: {rule: 'Host(`start.example.org`) && PathPrefix(`/api`)', tls: {}, service: api@internal, middlewares: [sso]}
                    list: {rule: 'Host(`list.example.org`)', tls: {}, service: app, middlewares: [office]}
                    rule: {rule: 'Host(`rule.example.org`) && ClientIP(`%1$s`)', tls: {}, service: app}
                    wiki: {rule: 'Host(`wiki.example.org`)', tls: {}, service: app, middlewares: [sso]}
                    chained: {rule: 'Host(`chained.example.org`)', tls: {}, service: app, middlewares: [secured]}
                    nas: {rule: 'Host(`nas.example.org`)', tls: {}, service: nas}
                    weighted: {rule: 'Host(`weighted.example.org`)', tls: {}, service: weighted}
                    parent: {rule: 'Host(`child.example.org`)', tls: {}}
                    child: {rule: 'PathPrefix(`/`)', parentRefs: [parent], service: app, middlewares: [office]}
                """.formatted(
                        Fleet.PRIVATE_NETWORK, AuthServer.SPARES_LAN, owner.service("app"), owner.container("nas")));
    }

    public static Set<String> urls() {
        return REFUSALS.keySet();
    }

    /** Also if he claims the private network's address, or a hop. */
    public static void assertStrangerIsRefused(Fleet fleet, FleetNode node, String url) {
        ClientRequest plain = ClientRequest.of(url);
        assertThat(List.of(
                        plain, plain.with("X-Forwarded-For", Source.LAN.address()), plain.with("X-Outrider-Hop", "1")))
                .allSatisfy(request -> assertThat(
                                fleet.client(Source.STRANGER).ask(node, request).status())
                        .isIn(401, 403, 404, 418));
    }

    /** The control: at the owner the private network gets in, and a stranger does not. */
    public static void assertProtectedAtTheOwner(Fleet fleet, FleetNode owner, String url) {
        assertThat(fleet.client(Source.LAN).ask(owner, url).status()).isEqualTo(200);
        // A request that no router takes gets 404, or 418 from Outrider's last router.
        int status = fleet.client(Source.STRANGER).ask(owner, url).status();
        assertThat(status == 418 ? 404 : status).isEqualTo(REFUSALS.get(url));
    }
}
