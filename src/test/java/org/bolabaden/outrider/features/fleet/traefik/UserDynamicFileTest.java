package org.bolabaden.outrider.features.fleet.traefik;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.features.fleet.discovery.localroutes.UnloadedTraefikFileDetector;
import org.bolabaden.outrider.features.fleet.traefik.model.Configs;
import org.bolabaden.outrider.features.fleet.traefik.model.FileConfigParser;
import org.bolabaden.outrider.features.fleet.traefik.model.TraefikConfig;
import org.bolabaden.outrider.support.events.SiteRequestPathFault;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What the overview says of the user's files while Traefik has the router for www.example.org alone. */
class UserDynamicFileTest {

    private static final TraefikConfig RUNNING =
            Configs.api("[]", "[{name: www@file, rule: 'Host(`www.example.org`)', service: www}]", "[]", "[]");

    private static String router(String name) {
        return """
                http:
                  routers:
                    %1$s:
                      rule: Host(`%1$s.example.org`)
                      service: %1$s
                """.formatted(name);
    }

    private static List<SiteRequestPathFault> faults(String text) {
        UserDynamicFile file =
                UserDynamicFile.of(Path.of("/dynamic/site.yaml"), text, FileConfigParser.read("site.yaml", text));
        return new UnloadedTraefikFileDetector(new NodeName("node1"), List.of(file), RUNNING).all();
    }

    @Test
    void aLoadedFileAndAGoTemplateAreNoFault() {
        assertThat(faults(router("www"))).isEmpty();
        assertThat(faults("{{ if false }}\n" + router("shop") + "{{ end }}")).isEmpty();
    }

    @Test
    void aHostThatTraefikLacksIsDown() {
        assertThat(faults(router("shop") + "  middlewares: {}\n"))
                .singleElement()
                .satisfies(name -> {
                    assertThat(name.host()).isEqualTo("shop.example.org");
                    assertThat(name.fault().outage()).isTrue();
                    assertThat(name.fault().why()).startsWith("/dynamic/site.yaml on node1");
                });
    }

    @Test
    void aFileThatBreaksAfterItWasLoadedIsToldWithItsLineAndWithoutItsText() {
        assertThat(faults(router("www") + "     password: hunter2\n"))
                .singleElement()
                .satisfies(name -> {
                    assertThat(name.fault().outage()).isFalse();
                    assertThat(name.fault().why()).isEqualTo("/dynamic/site.yaml:6 on node1 is not valid YAML");
                });
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "http: {middlewares: {office: {ipAllowList: {sourceRanges: [10.0.0.0/8]}}}}|has the unknown key http.middlewares.office.ipAllowList.sourceRanges",
                "tls: {certificates: [{certFiles: a.pem}]}|has the unknown key tls.certificates.certFiles",
                "tcp: {routers: {}}|has the empty section tcp.routers",
                "http: {middlewares: {slow: {rateLimit: {average: many}}}}|defines slow@file, which Traefik has not loaded"
            })
    void aRefusedFileIsNamedAlthoughNoRouterIsMissing(String text, String why) {
        assertThat(faults(text))
                .extracting(name -> name.fault().why())
                .containsExactly("/dynamic/site.yaml on node1 " + why);
    }
}
