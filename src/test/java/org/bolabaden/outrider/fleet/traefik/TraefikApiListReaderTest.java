package org.bolabaden.outrider.fleet.traefik;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.bolabaden.outrider.config.registry.settings.NodeSettings;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A real Traefik with many routers of ours, read again and again. */
@Tag("slow")
class TraefikApiListReaderTest {
    private static String routers(String... names) {
        return Stream.of(names)
                .map("\"%s\": {\"rule\": \"Host(`example.org`)\", \"service\": \"noop@internal\"}"::formatted)
                .collect(Collectors.joining(",\n", "{\"http\": {\"routers\": {", " } } }"));
    }

    @Test
    void aLargeTraefikWithFilesAloneIsNotReadAgainUntilAFileChanges() throws Exception {
        String[] ours = IntStream.range(0, 300)
                .mapToObj(number -> "app" + number + ":absent")
                .toArray(String[]::new);
        try (TraefikProcess traefik =
                TraefikProcess.traefik().file("outrider.yaml", routers(ours)).start()) {
            traefik.awaitRouter(ours[0]);
            TraefikApi api = TraefikApi.at(URI.create(traefik.apiUrl()));
            var templates = List.of(new NodeSettings.Template(
                    "builtin:traefik-http", traefik.provided().resolve("outrider.yaml"), List.of(), List.of()));
            TraefikApiListReader lists = new TraefikApiListReader();
            await().atMost(Duration.ofSeconds(30)).until(() -> {
                lists.read(api, api.overview(), templates);
                return !lists.mayHaveChanged(api, templates);
            });

            traefik.write("mine.yaml", routers("mine"));

            assertThat(lists.mayHaveChanged(api, templates)).isTrue();
        }
    }

    @Test
    void whatLabelsAndTheUsersFilesBringIsSeenAndOurOwnFileIsNotReadAgain() throws Exception {
        String[] ours = IntStream.range(0, 1_100)
                .mapToObj(number -> "app" + number + ":absent")
                .toArray(String[]::new);
        try (TraefikProcess traefik = TraefikProcess.traefik()
                .rest()
                .file("outrider.yaml", routers(ours))
                .start()) {
            traefik.awaitRouter(ours[0]);
            TraefikApi api = TraefikApi.at(URI.create(traefik.apiUrl()));
            var templates = List.of(new NodeSettings.Template(
                    "builtin:traefik-http", traefik.provided().resolve("outrider.yaml"), List.of(), List.of()));
            TraefikApiListReader lists = new TraefikApiListReader();
            Callable<List<String>> seen =
                    () -> lists.read(api, api.overview(), templates).http().routers().keySet().stream()
                            .filter(name -> !name.endsWith("@internal"))
                            .sorted()
                            .toList();
            assertThat(seen.call()).isEmpty();

            // A full read of the list would find this router on the last page.
            ours[0] = "zz";
            traefik.write("outrider.yaml", routers(ours));
            traefik.awaitRouter("zz");
            traefik.put(routers("shop"));
            await().atMost(Duration.ofSeconds(30)).until(seen, List.of("shop@rest")::equals);
            assertThat(lists.mayHaveChanged(api, templates)).isFalse();
            traefik.put(routers("blog"));
            await().atMost(Duration.ofSeconds(30)).until(() -> lists.mayHaveChanged(api, templates));
            await().atMost(Duration.ofSeconds(30)).until(seen, List.of("blog@rest")::equals);

            traefik.write("mine.yaml", routers("mine"));
            await().atMost(Duration.ofSeconds(30)).until(seen, List.of("blog@rest", "mine@file", "zz@file")::equals);
        }
    }

    @Test
    void anUnchangedTraefikIsOneConfigurationWhetherItIsReadWholeOrByProvider() throws Exception {
        String[] ours = IntStream.range(0, 300)
                .mapToObj(number -> "app" + number + ":absent")
                .toArray(String[]::new);
        try (TraefikProcess traefik = TraefikProcess.traefik()
                .rest()
                .file("outrider.yaml", routers(ours))
                .file("mine.yaml", routers("mine"))
                .start()) {
            traefik.awaitRouter(ours[0]);
            traefik.put(routers("blog"));
            TraefikApi api = TraefikApi.at(URI.create(traefik.apiUrl()));
            var templates = List.of(new NodeSettings.Template(
                    "builtin:traefik-http", traefik.provided().resolve("outrider.yaml"), List.of(), List.of()));
            await().atMost(Duration.ofSeconds(30))
                    .until(() -> api.list("http/routers").toString().contains("blog@rest"));
            TraefikApiListReader lists = new TraefikApiListReader();

            var whole = lists.read(api, api.overview(), templates);

            await().atMost(Duration.ofSeconds(30)).until(() -> {
                lists.read(api, api.overview(), templates);
                return !lists.mayHaveChanged(api, templates);
            });
            assertThat(lists.read(api, api.overview(), templates)).isSameAs(whole);
        }
    }
}
