package org.bolabaden.outrider.render;

import java.util.List;
import java.util.Set;

/** Models with good defaults: tcp services of one server each. */
final class TestModels {
    private TestModels() {}

    /** A model of these services, each with a server of that weight. */
    static TemplateModel model(int weight, String... services) {
        return new TemplateModel(
                "1.0",
                "abc",
                "node1",
                new TemplateModel.Haproxy(
                        true,
                        "/run/s",
                        "",
                        ":80",
                        ":443",
                        "",
                        "*",
                        "",
                        new TemplateModel.Ipv6(false, Set.of()),
                        TemplateModel.Kept.NOTHING,
                        List.of()),
                new TemplateModel.Traefik("", "", "", false, true, "", true, true, false),
                List.of(),
                List.of(services).stream().map(name -> service(name, weight)).toList(),
                List.of(),
                HopModel.NONE);
    }

    private static TemplateModel.Service service(String name, int weight) {
        TemplateModel.Server server = new TemplateModel.Server(
                "n1:80", "n1", "n1", false, false, 80, "n1", false, false, true, false, "ready", weight, 100, "", false,
                "", "test");
        return new TemplateModel.Service(
                name,
                List.of(),
                List.of(),
                6379,
                "roundrobin",
                null,
                "",
                false,
                false,
                new TemplateModel.Check("tcp", "", "", "", "", "", false, 2000, 500),
                new TemplateModel.Tls(""),
                List.of(server),
                new TemplateModel.Pool("peers", true, List.of(server)),
                null,
                "",
                new TemplateModel.Routers(true, true, true, 0, "", List.of(), List.of()),
                SiteModel.PLAIN);
    }
}
