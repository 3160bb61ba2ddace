package org.bolabaden.outrider.features.fleet.discovery.localroutes;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.bolabaden.outrider.core.config.routes.TraefikEntryPointNames;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.features.fleet.traefik.model.Configs;
import org.bolabaden.outrider.features.fleet.traefik.model.TraefikConfig;
import org.bolabaden.outrider.support.events.SiteRequestPathFault;
import org.junit.jupiter.api.Test;

/** The errors are those that Traefik 3.6 gives. */
class RouterErrorRemediesTest {

    private static List<SiteRequestPathFault> faults(String routers) {
        TraefikConfig traefik = Configs.api(
                "[{name: web, address: ':80'}, {name: websecure, address: ':443'}]",
                routers,
                "[{name: app@docker, loadBalancer: {servers: [{url: 'http://app:8080'}]}}]",
                "[{name: login@file, basicAuth: {}}]");
        TraefikEntryPointNames clients =
                new TraefikEntryPointNames(Optional.of("websecure"), Optional.of("web"), true, true);
        Map<String, List<String>> labelled = Map.of("traefik.http.services.store.", List.of("shop", "till"));
        return new RouterErrorRemedies(
                        new NodeName("node1"), traefik, clients, prefix -> labelled.getOrDefault(prefix, List.of()))
                .all();
    }

    private static List<SiteRequestPathFault> refused(String keys, String error) {
        return faults("- {name: shop@docker, service: app, status: disabled, error: ['" + error + "'], " + keys + "}");
    }

    @Test
    void aRouterThatKeepsOneGoodEntryPointIsToldAndIsNoOutage() {
        List<SiteRequestPathFault> found = faults("""
                - {name: shop@docker, rule: 'Host(`shop.example.org`)', entryPoints: [web, https], service: app, status: warning,
                   error: ['entryPoint "https" doesn''t exist']}
                """);

        assertThat(found)
                .singleElement()
                .extracting(SiteRequestPathFault::fault)
                .satisfies(fault -> {
                    assertThat(fault.outage()).isFalse();
                    assertThat(fault.next())
                            .endsWith("Set the label 'traefik.http.routers.shop.entrypoints=web,websecure'.");
                });
    }

    @Test
    void eachHostOfARuleThatCannotBeParsedIsDown() {
        List<SiteRequestPathFault> found = refused(
                "rule: 'Host(`shop.example.org`,`www.example.org`)'",
                "error while adding rule Host: unexpected number of parameters; got 2, expected one of [1]");

        assertThat(found).extracting(SiteRequestPathFault::host).containsExactly("shop.example.org", "www.example.org");
        assertThat(found).allMatch(name -> name.fault().outage());
        assertThat(found.getFirst().fault().next())
                .contains("rule=Host(`shop.example.org`) || Host(`www.example.org`)'");
    }

    @Test
    void aServiceThatTwoContainersDefineIsNotCalledUndefined() {
        assertThat(refused("rule: 'Host(`shop.example.org`)'", "the service \"store@docker\" does not exist")
                        .getFirst()
                        .fault()
                        .next())
                .contains("The labels of shop, till define store");
    }

    @Test
    void aPasswordThatTraefikQuotesIsNotRepeated() {
        assertThat(refused("rule: 'Host(`shop.example.org`)'", "error parsing BasicUser: admin-hunter2")
                        .toString())
                .contains("error parsing BasicUser")
                .doesNotContain("hunter2");
    }

    @Test
    void aKeyInAWrongRuleIsNeitherRepeatedNorTakenForAHost() {
        assertThat(refused(
                                "rule: 'Host(`shop.example.org`) && HeaderRegexp(`X-Key`, `hunter2.secret(`)'",
                                "error while adding rule HeaderRegexp: error parsing regexp: missing closing ): `hunter2.secret(`")
                        .toString())
                .contains("shop.example.org")
                .doesNotContain("hunter2");
    }
}
