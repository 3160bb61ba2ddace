package org.bolabaden.outrider.features.frontdoor.checks;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import org.bolabaden.outrider.features.fleet.traefik.model.FileConfigParser;
import org.bolabaden.outrider.features.fleet.traefik.model.TraefikConfig;
import org.bolabaden.outrider.features.frontdoor.checks.TraefikRouterMatcher.Outcome;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Routers that look like a fault and are none, beside those that are one. */
class TraefikRouterMatcherTest {
    private static final String SHOP =
            "shop: {rule: 'Host(`shop.example.org`)', service: shop.example.org, entryPoints: [websecure], tls: {}}";

    private static Outcome fate(String... routers) {
        return fateIn("http: {routers: {" + String.join(", ", routers) + "}}");
    }

    private static Outcome fateIn(String yaml) {
        TraefikConfig config = FileConfigParser.read("routers.yaml", yaml);
        return new TraefikRouterMatcher(config.http().routers().values(), config, new TraefikRouterMatcher.Kept())
                .outcome(new ServedHostName(
                        "shop.example.org", "shop.example.org", "/", true, Set.of("web", "websecure")));
    }

    @Test
    void aMatcherThatKeepsItsLastWorkAnswersAsANewOneWhileRoutersComeChangeAndGo() {
        List<String> rules = List.of(
                "Host(`a.example.org`)",
                "Host(`b.example.org`) || Host(`a.example.org`)",
                "HostRegexp(`^.+$`)",
                "PathPrefix(`/`) && !Host(`b.example.org`)");
        List<String> keys = List.of("tls: {}", "tls: {}, priority: 1", "tls: {}, status: disabled", "priority: 99");
        Map<Integer, String> routers = new TreeMap<>();
        TraefikRouterMatcher.Kept kept = new TraefikRouterMatcher.Kept();
        Random random = new Random(1);
        Set<Class<?>> seen = new HashSet<>();
        for (int step = 0; step < 500; step++) {
            int number = random.nextInt(4);
            routers.put(
                    number,
                    "r%d: {rule: '%s', service: s%1$d, entryPoints: [web], %s}"
                            .formatted(number, rules.get(random.nextInt(4)), keys.get(random.nextInt(4))));
            routers.remove(random.nextInt(12));
            String tcp = step % 40 < 35
                    ? ""
                    : "tcp: {routers: {all: {rule: 'HostSNI(`*`)', service: s, entryPoints: [web]}}}";
            TraefikConfig config = FileConfigParser.read(
                    "routers.yaml", "http: {routers: {" + String.join(", ", routers.values()) + "}}\n" + tcp);
            var quick = new TraefikRouterMatcher(config.http().routers().values(), config, kept);
            var anew =
                    new TraefikRouterMatcher(config.http().routers().values(), config, new TraefikRouterMatcher.Kept());
            for (String host : List.of("a.example.org", "b.example.org")) {
                ServedHostName name = new ServedHostName(host, host, "/", true, Set.of("web"));
                assertThat(quick.outcome(name)).as("step %d, %s", step, host).isEqualTo(anew.outcome(name));
                seen.add(quick.outcome(name).getClass());
            }
        }
        assertThat(seen).hasSize(Outcome.class.getPermittedSubclasses().length);
    }

    @Test
    void anotherNodesPatternThatComesFirstTakesTheNameToo() {
        String pattern = "HostRegexp(`^.+[.]example[.]org$`) && !Header(`X-Outrider-Hop`, `1`)";
        String keys = "service: wildcard.example.org, middlewares: [':hop1:a'], entryPoints: [websecure], tls: {}";

        assertThat(fate(SHOP, other(pattern, keys))).isInstanceOf(Outcome.Taken.class);
        assertThat(fate(SHOP, other(pattern + " && !Host(`shop.example.org`)", keys)))
                .isInstanceOf(Outcome.Routed.class);
    }

    private static String other(String rule, String keys) {
        return "other: {rule: '%s', priority: 1000, %s}".formatted(rule, keys);
    }

    @ParameterizedTest
    @ValueSource(strings = {"PathPrefix(`/`)", "HostRegexp(`.+`)", "HostRegexp(`^.+[.]example[.]org$`)"})
    void aRouterForManyHostsThatComesFirstTakesTheName(String rule) {
        assertThat(fate(SHOP, other(rule, "service: parked, entryPoints: [websecure], tls: {}")))
                .isInstanceOfSatisfying(
                        Outcome.Taken.class,
                        taken -> assertThat(taken.by().name()).isEqualTo("other@file"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "PathPrefix(`/.well-known`)",
                "HostRegexp(`.+`) && ClientIP(`10.0.0.0/8`)",
                "HostRegexp(`^.+[.]example[.]net$`)",
                "Host(`shop.example.org`)"
            })
    void aRouterThatTakesOtherRequestsOrNamesTheHostIsNotInTheWay(String rule) {
        assertThat(fate(SHOP, other(rule, "service: parked, entryPoints: [websecure], tls: {}")))
                .isInstanceOf(Outcome.Routed.class);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "service: noop@internal, entryPoints: [web]",
                "service: parked, entryPoints: [websecure]",
                "service: parked, entryPoints: [lan], tls: {}",
                "service: shop.example.org, entryPoints: [websecure], tls: {}"
            })
    void aCatchAllAtAnotherEntryPointOrToTheSameServiceIsNotInTheWay(String keys) {
        assertThat(fate(SHOP, other("HostRegexp(`.+`)", keys))).isInstanceOf(Outcome.Routed.class);
    }

    @Test
    void anInternalEntryPointDoesNotMakeUpForTheClientsOwn() {
        assertThat(fate(
                        SHOP.replace("[websecure]", "[lan, websecure]"),
                        other("PathPrefix(`/`)", "service: parked, entryPoints: [websecure], tls: {}")))
                .isInstanceOf(Outcome.Taken.class);
    }

    @Test
    void aTcpRouterForEveryConnectionTakesPlainHttp() {
        assertThat(fateIn("""
                        http: {routers: {shop: {rule: 'Host(`shop.example.org`)', service: shop, entryPoints: [web]}}}
                        tcp: {routers: {ssh: {rule: 'HostSNI(`*`)', service: ssh, entryPoints: [web]}}}
                        """)).isInstanceOf(Outcome.Taken.class);
    }

    @Test
    void aNameWithoutARouterIsUnknownUnlessAPatternLeadsToItsService() {
        String keys = "entryPoints: [websecure], tls: {}, service: ";

        assertThat(fate(other("HostRegexp(`.+`)", keys + "parked"))).isInstanceOf(Outcome.Unknown.class);
        assertThat(fate(other("HostRegexp(`.+`)", keys + "shop.example.org"))).isInstanceOf(Outcome.Routed.class);
    }
}
