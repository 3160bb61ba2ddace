package org.bolabaden.outrider.core.haproxy;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.bolabaden.outrider.blackbox.Sidecar;
import org.bolabaden.outrider.core.config.values.ServiceName;
import org.bolabaden.outrider.core.health.drain.MaintenancePageSettings;
import org.bolabaden.outrider.endtoend.rig.HttpMessage;
import org.bolabaden.outrider.endtoend.rig.WebServer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;

/**
 * A node without other nodes has no listener for the hop. Its HAProxy still gives the page to Traefik, and to clients
 * of its own.
 */
@Tag("slow")
class MaintenancePageTest {
    @EachHaproxy
    void onlyTheClosedSiteGetsThePage(HaproxyVersion version, @TempDir Path directory) throws Exception {
        int edge = Sidecar.freePort();
        int forTraefik = Sidecar.freePort();
        String watcher = """
                discovery: {hop_bind: '127.0.0.1:%d'}
                templates:
                  - {input: 'builtin:traefik-http', output: %s/traefik.yaml}
                  - {input: 'builtin:haproxy-tcp', output: %2$s/tcp.cfg, reload: 'true'}
                """.formatted(forTraefik, directory);
        MaintenancePageSettings closure =
                new MaintenancePageSettings("shop.example.org", Optional.of("It's <late> " + "🔧".repeat(188)), "", "");

        try (WebServer _ = new WebServer("127.0.0.2", edge, (_, _) -> HttpMessage.answer(200, Map.of(), "open"));
                RenderedHaproxy _ = new RenderedHaproxy(
                        version,
                        directory,
                        "http_bind: '127.0.0.1:" + edge + "'",
                        "http: {shop.example.org: {backends: ['127.0.0.2:%1$d']}, blog.example.org: {backends: ['127.0.0.2:%1$d']}}"
                                .formatted(edge),
                        watcher,
                        Map.of(new ServiceName("shop.example.org"), closure))) {
            assertThat(RenderedHaproxy.get(edge, "shop.example.org", "/cart"))
                    .startsWith("HTTP/1.1 503")
                    .contains("retry-after: 120", "It's &lt;late&gt; &#128295;");
            assertThat(RenderedHaproxy.get(edge, "blog.example.org", "/")).startsWith("HTTP/1.1 200");
            assertThat(RenderedHaproxy.get(forTraefik, "shop.example.org", "/maintenance/shop.example.org"))
                    .contains("It's &lt;late&gt;");
            assertThat(RenderedHaproxy.get(forTraefik, "shop.example.org", "/")).startsWith("HTTP/1.1 403");
            assertThat(RenderedHaproxy.get(forTraefik, "blog.example.org", "/maintenance/blog.example.org"))
                    .endsWith("Down for maintenance");
        }
    }
}
