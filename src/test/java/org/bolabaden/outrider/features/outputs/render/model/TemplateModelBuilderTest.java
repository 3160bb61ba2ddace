package org.bolabaden.outrider.features.outputs.render.model;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.Backend;
import org.bolabaden.outrider.core.config.BalanceAlgorithm;
import org.bolabaden.outrider.core.config.PrimaryDetectionMethod;
import org.bolabaden.outrider.core.config.RegistrySection;
import org.bolabaden.outrider.core.config.Service;
import org.bolabaden.outrider.core.config.Templates;
import org.bolabaden.outrider.core.config.TestBackends;
import org.bolabaden.outrider.core.config.settings.NodeSettings;
import org.bolabaden.outrider.core.config.settings.NodeSettings.Template;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.core.config.values.ServiceName;
import org.bolabaden.outrider.core.config.values.Weight;
import org.bolabaden.outrider.core.plan.Plan;
import org.bolabaden.outrider.core.plan.ServerPlan;
import org.bolabaden.outrider.core.plan.ServerPlan.Admin;
import org.bolabaden.outrider.core.plan.ServerPlan.Role;
import org.bolabaden.outrider.core.plan.ServerPlans;
import org.bolabaden.outrider.core.plan.ServicePlan;
import org.bolabaden.outrider.support.tls.HealthCheckTlsSettings;
import org.junit.jupiter.api.Test;

class TemplateModelBuilderTest {
    private static final String NODE = "node1.example.org";

    private static NodeSettings settings(String node) {
        return new NodeSettings(
                new NodeName(node),
                true,
                Path.of("services.yaml"),
                List.of(),
                NodeSettings.HealthChecks.DEFAULT,
                NodeSettings.Haproxy.NONE,
                NodeSettings.Traefik.DEFAULT,
                NodeSettings.Api.DEFAULT,
                NodeSettings.Peers.DEFAULT,
                NodeSettings.Otlp.NONE,
                NodeSettings.Events.DEFAULT,
                List.of(),
                Optional.empty(),
                Path.of("state"),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty());
    }

    private static ServerPlan server(String node, boolean local, Admin admin, int weight) {
        Backend backend = TestBackends.backend("app.example.org", node, 80, local, Weight.DEFAULT);
        return ServerPlans.of(backend, admin, new Weight(weight), Role.ACTIVE, Optional.empty(), "test");
    }

    private static ServicePlan http(String name, List<String> aliases, ServerPlan... servers) {
        return new ServicePlan(
                new Service(
                        new ServiceName(name),
                        RegistrySection.HTTP,
                        aliases,
                        OptionalInt.empty(),
                        BalanceAlgorithm.ROUNDROBIN,
                        Optional.empty(),
                        Optional.empty(),
                        List.of(),
                        List.of(),
                        Stream.of(servers).map(ServerPlan::backend).toList(),
                        Optional.empty(),
                        List.of(),
                        Optional.empty(),
                        Optional.empty()),
                List.of(servers),
                Optional.empty(),
                Map.of(),
                false);
    }

    private static TemplateModel model(String node, ServicePlan... services) {
        Map<ServiceName, ServicePlan> byName = new LinkedHashMap<>();
        Stream.of(services).forEach(service -> byName.put(service.service().name(), service));
        return TemplateModelBuilder.of("1.0", "abc", settings(node), new Plan(1, byName), true);
    }

    private static ServiceModel service(ServerPlan... servers) {
        return model(NODE, http("app.example.org", List.of(), servers)).http().getFirst();
    }

    private static List<String> nodes(PoolModel pool) {
        return pool.servers().stream().map(ServerModel::node).toList();
    }

    @Test
    void onlyAnUnchangedServiceKeepsItsObjectInTheNextModel() {
        ServicePlan same = http("same.example.org", List.of(), server(NODE, true, Admin.READY, 100));
        TemplateModelBuilder.Kept kept = new TemplateModelBuilder.Kept();
        Template template = Templates.of("builtin:haproxy-http", Path.of("haproxy.cfg"));
        BiFunction<Admin, TemplateModelBuilder.Kept, TemplateModel> model = (admin, known) -> {
            ServicePlan app = http("app.example.org", List.of(), server(NODE, true, admin, 100));
            Plan plan = new Plan(
                    1,
                    new TreeMap<>(
                            Map.of(app.service().name(), app, same.service().name(), same)));
            return TemplateModelBuilder.of(settings(NODE), "abc", plan, RouterPlanner.EMPTY, known)
                    .apply(template);
        };
        TemplateModel before = model.apply(Admin.READY, kept);

        TemplateModel next = model.apply(Admin.MAINT, kept);

        assertThat(next)
                .isEqualTo(model.apply(Admin.MAINT, new TemplateModelBuilder.Kept()))
                .isNotEqualTo(before);
        assertThat(next.http().getLast()).isSameAs(before.http().getLast());
    }

    @Test
    void theLocalPoolIsAskedFirstWhileItServes() {
        ServiceModel service = service(
                server("peer1", false, Admin.READY, 100),
                server(NODE, true, Admin.READY, 100),
                server("peer2", false, Admin.MAINT, 100));

        assertThat(service.pools()).extracting(PoolModel::name).containsExactly("local", "peers");
        assertThat(nodes(service.first())).containsExactly(NODE);
        assertThat(nodes(service.pools().getLast())).containsExactly("peer1");
        assertThat(service.localFirst()).isTrue();
        assertThat(service.servers()).extracting(ServerModel::backup).containsExactly(true, false, true);
    }

    @Test
    void peersAreAskedFirstWhileTheLocalOneIsOut() {
        ServiceModel service = service(server(NODE, true, Admin.MAINT, 100), server("peer1", false, Admin.READY, 100));

        assertThat(service.pools()).extracting(PoolModel::name).containsExactly("peers", "local");
        assertThat(service.pools()).extracting(PoolModel::up).containsExactly(true, false);
    }

    @Test
    void noPoolIsEverEmpty() {
        ServiceModel allOut = service(
                server(NODE, true, Admin.MAINT, 100),
                server("peer1", false, Admin.DRAIN, 100),
                server("peer2", false, Admin.READY, 0));

        assertThat(allOut.pools()).extracting(PoolModel::name).containsExactly("local", "peers");
        assertThat(nodes(allOut.first())).containsExactly(NODE);
        assertThat(nodes(allOut.pools().getLast())).containsExactly("peer1", "peer2");
        assertThat(allOut.pools()).noneMatch(PoolModel::up);
    }

    private static ServicePlan exclusive(ServerPlan... servers) {
        return new ServicePlan(
                new Service(
                        new ServiceName("redis"),
                        RegistrySection.TCP,
                        List.of(),
                        OptionalInt.of(6379),
                        BalanceAlgorithm.ROUNDROBIN,
                        Optional.empty(),
                        Optional.of(new PrimaryDetectionMethod.ByRole(Optional.empty(), HealthCheckTlsSettings.OFF)),
                        List.of(),
                        List.of(),
                        Stream.of(servers).map(ServerPlan::backend).toList(),
                        Optional.empty(),
                        List.of(),
                        Optional.empty(),
                        Optional.empty()),
                List.of(servers),
                Optional.empty(),
                Map.of(),
                false);
    }

    private static TemplateModel primary(Admin here, Admin there) {
        return model(NODE, exclusive(server(NODE, true, here, 100), server("peer1", false, there, 100)));
    }

    @Test
    void ofAServiceWithAPrimaryNobodyStandsByAndNobodyElseIsInAPool() {
        ServiceModel service = primary(Admin.MAINT, Admin.READY).tcp().getFirst();

        assertThat(service.primary()).isTrue();
        assertThat(service.localFirst()).isFalse();
        assertThat(service.servers()).extracting(ServerModel::backup).containsOnly(false);
        assertThat(service.pools()).extracting(PoolModel::name).containsExactly("primary");
        assertThat(nodes(service.first())).containsExactly("peer1");

        PoolModel nobody = primary(Admin.MAINT, Admin.MAINT).tcp().getFirst().first();
        assertThat(nobody.servers()).isEmpty();
        assertThat(nobody.up()).isFalse();
    }

    @Test
    void aPrimaryThatMovesIsNoChangeOfTheStructure() {
        assertThat(TemplateModelBuilder.structureOf(primary(Admin.MAINT, Admin.READY)))
                .isEqualTo(TemplateModelBuilder.structureOf(primary(Admin.READY, Admin.MAINT)));
    }

    @Test
    void withoutALocalServerThereIsOnePool() {
        ServiceModel service = service(server("peer1", false, Admin.READY, 100));

        assertThat(service.pools()).extracting(PoolModel::name).containsExactly("peers");
        assertThat(service.directHost()).isEmpty();
    }

    @Test
    void theDirectHostIsTheFirstLabelInFrontOfThisNode() {
        ServerPlan local = server(NODE, true, Admin.READY, 100);

        assertThat(direct("bolabaden.org", "node1.bolabaden.org", local)).isEqualTo("bolabaden.node1.bolabaden.org");
        assertThat(direct("App.Example.org", "node1.other.net", local)).isEqualTo("app.node1.other.net");
        assertThat(direct("app.example.org", "node1", local)).isEqualTo("app.node1.example.org");
        assertThat(direct("example.org", "node1", local)).isEqualTo("example.node1.example.org");
        assertThat(direct("app", "node1", local)).isEqualTo("app.node1");
        assertThat(direct("app.example.org", "10.0.0.1", local)).isEmpty();
    }

    private static String direct(String service, String node, ServerPlan local) {
        return model(node, http(service, List.of(), local)).http().getFirst().directHost();
    }

    @Test
    void aDirectHostThatAnotherServiceHasIsNobodys() {
        ServerPlan local = server(NODE, true, Admin.READY, 100);
        TemplateModel model = model(
                NODE,
                http("app.example.org", List.of(), local),
                http("app.example.net", List.of(), local),
                http("web.example.org", List.of("WEB." + NODE), local));

        assertThat(model.http())
                .extracting(ServiceModel::directHost)
                .as("the first takes it, the second finds it taken, the third is another's alias")
                .containsExactly("app." + NODE, "", "");
    }

    @Test
    void aServerThatDoesNotServeHasNoWeightAndAnAddressIsTakenWhenKnown() {
        ServerPlan plain = server("peer1", false, Admin.MAINT, 100);
        ServerPlan known = ServerPlans.of(
                plain.backend(),
                Admin.READY,
                new Weight(7),
                Role.ACTIVE,
                Optional.of(InetAddress.ofLiteral("::1")),
                "");

        ServerModel out = service(plain).servers().getFirst();
        ServerModel in = service(known).servers().getFirst();

        assertThat(out.weight()).isZero();
        assertThat(out.target()).isEqualTo("peer1:80");
        assertThat(in.weight()).isEqualTo(7);
        assertThat(in.target()).isEqualTo("[0:0:0:0:0:0:0:1]:80");
        assertThat(in.host()).isEqualTo("peer1");
    }

    @Test
    void theStructureIgnoresStatesWeightsAddressesAndServersThatCanBeAddedAtRunTime() {
        TemplateModel one = model(NODE, http("app.example.org", List.of(), server(NODE, true, Admin.READY, 100)));
        TemplateModel other = model(
                NODE,
                http(
                        "app.example.org",
                        List.of(),
                        server(NODE, true, Admin.MAINT, 3),
                        server("peer1", false, Admin.READY, 5)));
        TemplateModel alias =
                model(NODE, http("app.example.org", List.of("a.example.org"), server(NODE, true, Admin.READY, 1)));

        assertThat(TemplateModelBuilder.structureOf(one))
                .isEqualTo(TemplateModelBuilder.structureOf(other))
                .isNotEqualTo(TemplateModelBuilder.structureOf(alias));
    }
}
