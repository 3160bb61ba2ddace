package org.bolabaden.outrider.features.fleet.traefik;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.Configuration;
import org.bolabaden.outrider.core.config.Registry;
import org.bolabaden.outrider.core.config.load.ConfigurationDirectory;
import org.bolabaden.outrider.core.config.load.warnings.ConfigurationWarnings;
import org.bolabaden.outrider.core.config.settings.NodeSettings;
import org.bolabaden.outrider.core.config.values.ServiceName;
import org.bolabaden.outrider.core.health.ratelimit.TraefikProbeRateLimiter;
import org.bolabaden.outrider.features.fleet.traefik.model.ConfigElement;
import org.bolabaden.outrider.features.fleet.traefik.model.TraefikConfig;
import org.bolabaden.outrider.features.outputs.render.model.RouterCoexistenceRules;
import org.bolabaden.outrider.features.outputs.traefik.LiveRouterPlanner;
import org.bolabaden.outrider.features.outputs.traefik.Renderings;
import org.bolabaden.outrider.features.outputs.traefik.SitesProtectedByPeers;
import org.bolabaden.outrider.support.events.Event;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** One poller feeds the planner and discovery from a real Traefik. */
@Tag("slow")
class TraefikPollerTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final String LABELS = """
            {"http": {"routers": {"app": {"rule": "Host(`app.example.org`)", "service": "noop@internal", "middlewares": ["login"]}},
                      "middlewares": {"login": {"basicAuth": {"users": ["me:$apr1$x$y"]}}}},
             "tcp": {"routers": {"db": {"rule": "HostSNI(`db.example.org`)", "service": "db", "tls": {}}},
                     "services": {"db": {"loadBalancer": {"servers": [{"address": "127.0.0.1:1"}]}}}}}
            """;

    @TempDir
    Path directory;

    @Test
    void withDiscoveryAloneThePlannerSeesLoginsInLabelsAndKnowsTheRuleSyntax() throws Exception {
        try (TraefikProcess traefik = TraefikProcess.traefik()
                .rest()
                .file("tls.yaml", "tls: {options: {modern: {minVersion: VersionTLS13}}}")
                .start()) {
            Files.writeString(
                    directory.resolve("watcher.yaml"), """
                    node: node1.example.org
                    state_dir: "%s"
                    discovery: {traefik: "%s"}
                    templates: [{input: "builtin:traefik-http", output: "%s/ours.yaml"}]
                    """.formatted(directory, traefik.apiUrl(), traefik.provided()));
            NodeSettings settings = new ConfigurationDirectory(directory, Map.of()).settings();
            Configuration configuration = new Configuration(settings, Registry.EMPTY, Instant.EPOCH);
            List<TraefikConfig> discovered = new CopyOnWriteArrayList<>();
            LiveRouterPlanner planner = LiveRouterPlanner.following(
                    new ApiHealth(event -> {}), () -> configuration, () -> SitesProtectedByPeers.NONE, event -> {});
            try (TraefikPoller poller = new TraefikPoller(
                    () -> configuration,
                    RouterWriter.NONE,
                    new TraefikProbeRateLimiter(System::nanoTime),
                    event -> {})) {
                poller.planBy(planner::take);
                poller.discoverBy((config, _, _, _, _) -> discovered.add(config));
                poller.start();

                await().atMost(TIMEOUT)
                        .ignoreExceptions()
                        .until(() -> traefik.api("http/routers/rest@internal").has("name"));
                traefik.put(LABELS);
                await().atMost(TIMEOUT)
                        .until(() -> !discovered.isEmpty()
                                && discovered.getLast().tcp().routers().containsKey("db@rest")
                                && discovered.getLast().http().routers().containsKey("app@rest"));

                RouterCoexistenceRules ours = planner.routers(
                        settings,
                        "v1",
                        List.of(Renderings.service("app.example.org").local(80).build()));
                assertThat(ours.services()
                                .get(new ServiceName("app.example.org"))
                                .open())
                        .isFalse();
                assertThat(ours.newRules()).isTrue();
                assertThat(discovered.getLast().tlsOptions()).containsOnlyKeys("modern@file");
                assertThat(ConfigurationWarnings.of(settings, Registry.EMPTY))
                        .noneMatch(line -> line.contains("not seen"));
                assertThat(elements(discovered.getLast()).flatMap(element -> element.unknownKeys().stream()))
                        .isEmpty();
            }
        }
    }

    private static Stream<ConfigElement> elements(TraefikConfig config) {
        return Stream.of(
                        config.entryPoints(),
                        config.http().routers(),
                        config.http().services(),
                        config.http().middlewares(),
                        config.tcp().routers(),
                        config.tcp().services())
                .flatMap(all -> all.values().stream());
    }

    @Test
    void aTraefikThatWasDownAndThenRefusesIsReportedForEachCauseOnce() {
        List<Event> events = new ArrayList<>();
        ApiHealth health = new ApiHealth(events::add);

        for (int poll = 0; poll < 5; poll++) {
            health.unanswered("port 443");
            health.failed("connection refused");
        }
        assertThat(health.silence()).isPresent();
        for (int poll = 0; poll < 5; poll++) {
            health.answered();
            health.failed("a middleware is in the way");
        }
        assertThat(health.fault()).contains("a middleware is in the way");
        health.clear();

        assertThat(events)
                .extracting(Event::name)
                .containsExactly(
                        "traefik_down",
                        "traefik_api_failed",
                        "traefik_up",
                        "traefik_api_failed",
                        "traefik_api_recovered");
        assertThat(health.fault()).isEmpty();
    }
}
