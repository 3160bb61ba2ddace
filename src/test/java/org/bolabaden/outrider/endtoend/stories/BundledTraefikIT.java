package org.bolabaden.outrider.endtoend.stories;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.Map;
import org.awaitility.core.ConditionTimeoutException;
import org.bolabaden.outrider.acceptance.PublicDns;
import org.bolabaden.outrider.endtoend.rig.ClientResponse;
import org.bolabaden.outrider.endtoend.rig.Container;
import org.bolabaden.outrider.endtoend.rig.EchoApplication;
import org.bolabaden.outrider.endtoend.rig.Fleet;
import org.bolabaden.outrider.endtoend.rig.FleetNode;
import org.bolabaden.outrider.endtoend.rig.HttpMessage;
import org.bolabaden.outrider.endtoend.rig.Installer;
import org.bolabaden.outrider.endtoend.rig.PluginCatalogue;
import org.bolabaden.outrider.endtoend.rig.Source;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * What works with a plain Traefik container also works with the bundle's, which has a read-only root and the host's
 * network.
 */
@Tag("long")
class BundledTraefikIT {
    private static final String SIGNING_PLUGIN = """
            package plugin

            import ("context"; "net/http")

            type Config struct { Header string }

            func CreateConfig() *Config { return &Config{} }

            func New(_ context.Context, next http.Handler, config *Config, _ string) (http.Handler, error) {
                return http.HandlerFunc(func(answer http.ResponseWriter, request *http.Request) {
                    request.Header.Set(config.Header, "passed")
                    next.ServeHTTP(answer, request)
                }), nil
            }
            """;

    @AutoClose
    private Fleet fleet;

    private FleetNode node;

    @BeforeEach
    void oneHost(@TempDir Path directory) throws IOException {
        fleet = new Fleet(directory, 1);
        node = fleet.node(1);
    }

    @Test
    void pluginsLoadAndLargeBodiesAreBuffered() throws IOException {
        new PluginCatalogue(fleet).publish("example.org/listed", "v1.2.0", SIGNING_PLUGIN);
        fleet.install(new Installer());
        Path source = node.installed().pathOf("traefik", "plugins-local/src/example.org/own");
        PluginCatalogue.files("example.org/own", SIGNING_PLUGIN)
                .forEach((name, text) -> node.write(source.resolve(name).toString(), text));
        node.installed().traefikYml().edit(text -> text + """
                experimental:
                  plugins: {listed: {moduleName: example.org/listed, version: v1.2.0}}
                  localPlugins: {own: {moduleName: example.org/own}}
                """);
        node.docker()
                .runSite(
                        "shop",
                        "traefik.http.routers.shop.middlewares=listed,own,buffered",
                        "traefik.http.middlewares.listed.plugin.listed.header=X-Listed",
                        "traefik.http.middlewares.own.plugin.own.header=X-Own",
                        "traefik.http.middlewares.buffered.buffering.memResponseBodyBytes=16");
        node.traefik().start();

        ClientResponse response = served("shop");

        assertThat(response.seen("x-listed")).isEqualTo("passed");
        assertThat(response.seen("x-own")).isEqualTo("passed");
    }

    @Test
    void aContainerInTheHostsNetworkIsNotLookedForUnderTheZonesWildcard() throws IOException {
        String elsewhere = URI.create(node.container("elsewhere")).getHost();
        fleet.network().host("internet", 53);
        new PublicDns(fleet.network(), "internet", fleet.directory(), Map.of("example.org", "* IN A " + elsewhere));
        node.write("etc/resolv.conf", "nameserver " + PublicDns.ADDRESS + "\nsearch example.org\n");
        fleet.install(new Installer());
        node.label("control", """
                http:
                  routers: {control: {rule: 'Host(`control.example.org`)', service: control}}
                  services: {control: {loadBalancer: {servers: [{url: 'http://any.other.internal:%d'}]}}}
                """.formatted(EchoApplication.PORT));
        node.traefik().start();
        assertThat(served("control").container())
                .as("the wildcard answers for any name")
                .isEqualTo("elsewhere");
        node.serve(
                8123,
                (_, connection) -> HttpMessage.answer(
                        200, Map.of(), connection.getLocalAddress().getHostAddress()));

        node.docker()
                .run(Container.inHostNetwork(
                        "media",
                        Map.of(
                                "traefik.enable", "true",
                                "traefik.http.routers.media.rule", "Host(`media.example.org`)",
                                "traefik.http.services.media.loadbalancer.server.port", "8123")));

        assertThat(served("media").body()).as("the address that Traefik asked").isEqualTo("127.0.0.1");
    }

    private ClientResponse served(String name) {
        try {
            return fleet.client(Source.STRANGER).awaitStatus(200, node, "https://" + name + ".example.org/");
        } catch (ConditionTimeoutException never) {
            throw new AssertionError(
                    node.traefik()
                            .log()
                            .lines()
                            .filter(line -> line.contains("error"))
                            .limit(5)
                            .toList()
                            .toString(),
                    never);
        }
    }
}
