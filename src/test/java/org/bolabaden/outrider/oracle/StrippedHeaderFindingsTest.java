package org.bolabaden.outrider.oracle;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.bolabaden.outrider.endtoend.rig.ClientRequest;
import org.bolabaden.outrider.endtoend.rig.Source;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A stranger has the one Traefik strip X-Real-Ip, and the container's own node sends that header all the same. */
class StrippedHeaderFindingsTest {
    @ParameterizedTest
    @CsvSource({
        "3.0, sticky,         198.51.100.99,",
        "3.0, sticky,         10.99.0.11,    HARM",
        "3.0, passHostHeader, 198.51.100.99, HARM",
        "3.6, sticky,         198.51.100.99, HARM"
    })
    void onlyTheStickyHopOfAnOldTraefikMayRestoreTheTrueAddress(
            String line, String key, String realIp, Finding.Kind kind) {
        SetUp setUp = new SetUp(
                "s00001",
                Yaml.read(
                        "s00001-c1: {nodes: [1], routers: {s00001-r11: {}}, services: {s00001-r11: {loadBalancer: {%s: {}}}}}",
                        key),
                List.of());
        ClientRequest visit =
                ClientRequest.of("https://s00001a.example.org/").with("Connection", "X-Forwarded-For, X-Real-Ip");
        Outcome expected = new Outcome(200, Map.of("container", "s00001-r11"));
        Exchange exchange = new Exchange(
                setUp,
                new Probe(Source.STRANGER, visit),
                "s00001-r11",
                1,
                expected,
                List.of(expected.withRealIp(realIp)));

        assertThat(Finding.of(new Installation(line, Hop.PROXY, Set.of()), exchange)
                        .map(Finding::kind))
                .isEqualTo(Optional.ofNullable(kind));
    }
}
