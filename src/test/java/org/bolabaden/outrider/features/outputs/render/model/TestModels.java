package org.bolabaden.outrider.features.outputs.render.model;

import java.util.List;
import java.util.Set;

/** Models with good defaults: tcp services of one server each. */
public final class TestModels {
    private TestModels() {}

    /** A model of these services, each with a server of that weight. */
    public static TemplateModel model(int weight, String... services) {
        return model(
                new ServerModel(
                        "n1:80", "n1", "n1", false, false, 80, "n1", false, false, true, false, "ready", weight, 100,
                        "", false, "", "test", false),
                services);
    }

    /** A model of these services, each with that server. */
    public static TemplateModel model(ServerModel server, String... services) {
        return model(
                List.of(),
                List.of(services).stream()
                        .map(name -> service(name, 6379, server))
                        .toList());
    }

    /** A model of one http service with that server. */
    public static TemplateModel site(ServerModel server, String name) {
        return model(List.of(service(name, 6379, server)), List.of());
    }

    private static TemplateModel model(List<ServiceModel> http, List<ServiceModel> tcp) {
        return model(haproxy(true, "/run/s", "", ":80", "*"), http, tcp);
    }

    public static HaproxyModel haproxy(
            boolean global, String socket, String masterSocket, String httpBind, String tcpAddress) {
        return new HaproxyModel(
                global,
                socket,
                masterSocket,
                httpBind,
                ":443",
                "",
                List.of(tcpAddress),
                List.of(),
                List.of(),
                "",
                new Ipv6Model(false, Set.of()),
                PreservedConfigModel.NOTHING,
                List.of(),
                false,
                List.of(),
                "",
                "");
    }

    public static TemplateModel model(HaproxyModel haproxy, List<ServiceModel> http, List<ServiceModel> tcp) {
        return new TemplateModel(
                "1.0",
                "abc",
                "node1",
                haproxy,
                new TraefikModel(
                        "",
                        "",
                        "",
                        false,
                        true,
                        "",
                        true,
                        1,
                        true,
                        false,
                        RouterCoexistenceRules.OFFERED_MIDDLEWARES,
                        "",
                        ""),
                http,
                tcp,
                List.of(),
                HopModel.NONE,
                MaintenancePagesModel.NONE);
    }

    public static ServiceModel service(String name, int port, ServerModel... servers) {
        return new ServiceModel(
                name,
                List.of(),
                List.of(),
                port,
                "roundrobin",
                null,
                "",
                false,
                false,
                false,
                new CheckModel("tcp", "", "", "", "", "", false, 2000, 500, false),
                new TlsModel(""),
                List.of(servers),
                new PoolModel("peers", true, List.of(servers)),
                null,
                "",
                new RoutersModel(
                        true,
                        true,
                        true,
                        0,
                        "",
                        List.of(),
                        List.of(),
                        "",
                        null,
                        null,
                        "",
                        0,
                        TlsHostMatcherSyntax.BY_NAME,
                        TlsHostMatcherSyntax.BY_NAME),
                SiteModel.PLAIN);
    }
}
