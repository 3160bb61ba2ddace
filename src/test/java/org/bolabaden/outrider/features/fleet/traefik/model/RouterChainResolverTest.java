package org.bolabaden.outrider.features.fleet.traefik.model;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RouterChainResolverTest {
    private static final String ENTRY_POINTS = "[{name: web}, {name: secure, http: {middlewares: [ban@file]}}]";
    private static final String MIDDLEWARES = """
            - {name: ban@file, plugin: {headers: {}}}
            - {name: zip@file, compress: {}}
            - {name: login@file, basicAuth: {}}
            - {name: inner@file, chain: {middlewares: [login, gone]}}
            - {name: outer@docker, chain: {middlewares: [zip@file, inner@file]}}
            - {name: loop@file, chain: {middlewares: [loop, loop, loop, loop, loop, loop, loop, loop]}}
            """;

    private static List<RouterChain> chains(String entryPoint, String routers, String services) {
        TraefikConfig config = Configs.api(ENTRY_POINTS, routers, services, MIDDLEWARES);
        return new RouterChainResolver(config).chainsOf(config.http().routers().get("root@file"), entryPoint);
    }

    private static String described(RouterChain chain) {
        return Stream.of(
                        chain.routers().stream().map(Router::name),
                        chain.steps().stream()
                                .map(step ->
                                        step.source() + ":" + step.middleware().type()),
                        chain.services().stream().map(service -> service.name() + ":" + service.type()))
                .map(part -> part.collect(Collectors.joining(" ")))
                .collect(Collectors.joining(" | "))
                .replace("@file", "");
    }

    @ParameterizedTest
    @ValueSource(strings = {"ban@file, outer@docker", "outer@docker"})
    void theEntryPointsMiddlewaresComeFirstAndChainsAreFlattened(String listed) {
        List<RouterChain> chains =
                chains("secure", "[{name: root@file, service: gone, middlewares: [%s]}]".formatted(listed), "");

        assertThat(chains)
                .extracting(RouterChainResolverTest::described)
                .containsExactly(
                        "root | ENTRY_POINT:plugin ROUTER:compress ROUTER:basicauth ROUTER:unknown | gone:unknown");
        assertThat(chains.getFirst().steps())
                .extracting(RouterChain.Step::listedAs)
                .containsOnly("ban@file", "outer@docker");
        assertThat(chains.getFirst().middlewares())
                .extracting(Middleware::controlsAccess)
                .containsExactly(true, false, true, true);
    }

    @Test
    void eachChildRouterAndEachServiceIsAPassageOfItsOwn() {
        String routers = """
                - {name: root@file, middlewares: [zip]}
                - {name: a@file, parentRefs: [root], middlewares: [login], service: noop@internal}
                - {name: b@file, parentRefs: [root]}
                - {name: c@file, parentRefs: [b], service: w}
                - {name: d@file, parentRefs: [root]}
                """;
        String services = """
                - {name: w@file, weighted: {services: [{name: f}, {name: m}]}, middlewares: [login]}
                - {name: f@file, failover: {service: one, fallback: h}}
                - {name: h@file, highestRandomWeight: {services: [{name: two}]}}
                - {name: m@file, mirroring: {service: one, mirrors: [{name: two}]}}
                - {name: one@file, loadBalancer: {}}
                - {name: two@file, loadBalancer: {}, middlewares: [ban]}
                """;

        assertThat(chains("web", routers, services))
                .extracting(RouterChainResolverTest::described)
                .containsExactly(
                        "root a | ROUTER:compress ROUTER:basicauth | noop@internal:internal",
                        "root b c | ROUTER:compress SERVICE:basicauth | w:weighted f:failover one:loadbalancer",
                        "root b c | ROUTER:compress SERVICE:basicauth SERVICE:plugin | w:weighted f:failover h:highestrandomweight two:loadbalancer",
                        "root b c | ROUTER:compress SERVICE:basicauth | w:weighted m:mirroring one:loadbalancer",
                        "root b c | ROUTER:compress SERVICE:basicauth SERVICE:plugin | w:weighted m:mirroring two:loadbalancer",
                        "root d | ROUTER:compress | ");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "[{name: root@file, middlewares: [loop]}]",
                "[{name: root@file, service: a}]",
                "[{name: root@file}, {name: x@file, parentRefs: [root, x, y, z]}, {name: y@file, parentRefs: [x, y, z]}, {name: z@file, parentRefs: [x, y, z]}]"
            })
    void aCycleEndsInAnUnknownMiddleware(String routers) {
        String services = Stream.of("a", "b", "c")
                .map("- {name: %s@file, weighted: {services: [{name: a}, {name: b}, {name: c}]}}%n"::formatted)
                .collect(Collectors.joining());

        assertThat(chains("web", routers, services))
                .isNotEmpty()
                .hasSizeLessThan(1_100)
                .allSatisfy(chain -> assertThat(chain.middlewares())
                        .isNotEmpty()
                        .hasSizeLessThan(1_000)
                        .allMatch(one -> one.type().equals("unknown")));
    }

    @Test
    void aTcpRouterPassesTcpMiddlewaresAlone() {
        TraefikConfig config = Configs.api(ENTRY_POINTS, "[{name: x@file, parentRefs: [root]}]", "", MIDDLEWARES)
                .with(Configs.file("""
                tcp:
                  routers: {root: {rule: HostSNI(`*`), service: db, middlewares: [zip]}}
                  middlewares: {zip: {ipAllowList: {sourceRange: [10.0.0.0/8]}}}
                  services: {db: {loadBalancer: {servers: [{address: "db:5432"}]}}}
                """));

        List<RouterChain> chains =
                new RouterChainResolver(config).chainsOf(config.tcp().routers().get("root@file"), "secure");

        assertThat(chains)
                .extracting(RouterChainResolverTest::described)
                .containsExactly("root | ROUTER:ipallowlist | db:loadbalancer");
        assertThat(chains.getFirst().services().getFirst().port()).isEqualTo(5432);
    }
}
