package org.bolabaden.outrider.features.outputs.traefik.check;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import org.bolabaden.outrider.core.config.Registry;
import org.bolabaden.outrider.core.config.Templates;
import org.bolabaden.outrider.core.config.load.ConfigurationDirectory;
import org.bolabaden.outrider.core.config.load.GeneratedRegistries;
import org.bolabaden.outrider.core.config.settings.NodeSettings;
import org.bolabaden.outrider.features.outputs.render.check.CandidateOutput;
import org.bolabaden.outrider.features.outputs.render.engine.Renderer;
import org.bolabaden.outrider.features.outputs.render.model.TemplateModelBuilder;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A check that remembers the last file comes to the verdict of one that reads all of the next. */
@Tag("untimed")
class ChangedServicesExtractorTest {
    @TempDir
    Path directory;

    private String rendered(long seed, long verdicts) throws Exception {
        Files.writeString(directory.resolve("watcher.yaml"), "node: " + GeneratedRegistries.NODE + "\n");
        NodeSettings settings = new ConfigurationDirectory(directory, Map.of()).settings();
        Optional<Registry> registry = GeneratedRegistries.lintable(directory, seed, settings);
        return registry.isEmpty()
                ? ""
                : new Renderer()
                        .render(
                                "builtin:traefik-http",
                                TemplateModelBuilder.of(
                                        "1", "v", settings, GeneratedRegistries.plan(registry.get(), verdicts), true));
    }

    private List<String> errors(DynamicConfigurationCheck check, String text) {
        Path output = directory.resolve("dynamic/http.yaml");
        return check.errors(List.of(new CandidateOutput(Templates.of("builtin:traefik-http", output), output, text)));
    }

    private static String services(String... names) {
        StringBuilder routers = new StringBuilder("http:\n  routers:\n");
        StringBuilder services = new StringBuilder("  services:\n");
        for (String name : names) {
            routers.append(
                    "    \"%1$s\":\n      rule: \"Host(`%1$s`)\"\n      service: \"%1$s\"\n      middlewares: [\":retry\"]\n"
                            .formatted(name));
            services.append(
                    "    \"%s\":\n      loadBalancer: {servers: [{url: \"http://10.0.0.1\"}]}\n".formatted(name));
        }
        return routers.append(services) + "  middlewares:\n    \":retry\":\n      retry: {attempts: 8}\n";
    }

    /** A line or a definition is lost, doubled or misspelt. */
    private static String spoilt(String text, Random random) {
        String at = random.nextBoolean() ? "(?<=\n)" : "(?<=\n)(?! {5})";
        List<String> parts = new ArrayList<>(List.of(text.split(at)));
        int one = random.nextInt(parts.size());
        switch (random.nextInt(4)) {
            case 0 -> parts.remove(one);
            case 1 -> parts.add(random.nextInt(parts.size()), parts.get(one));
            case 2 -> parts.set(one, parts.get(one).replaceFirst("[a-z]", "X_"));
            default -> parts.set(one, parts.get(one).replaceFirst("\"", ""));
        }
        return String.join("", parts);
    }

    @Test
    void whateverIsSpoiltIsFoundAsByAFirstCheck() throws Exception {
        int refused = 0;
        for (long seed = 1; seed <= Integer.getInteger("outrider.registries", 15); seed++) {
            String before = rendered(seed, 1);
            Random random = new Random(seed);
            for (int trial = 0; trial < 20 && !before.isEmpty(); trial++) {
                String after = spoilt(trial % 5 == 0 ? rendered(seed, 2) : before, random);
                DynamicConfigurationCheck remembering = new DynamicConfigurationCheck();
                assertThat(errors(remembering, before)).isEmpty();

                List<String> found = errors(remembering, after);

                assertThat(found)
                        .as("seed %d, trial %d", seed, trial)
                        .isEqualTo(errors(new DynamicConfigurationCheck(), after));
                refused += found.isEmpty() ? 0 : 1;
            }
        }
        assertThat(refused).isGreaterThan(100);
    }

    @Test
    void servicesThatStayAreLeftOut() {
        assertThat(ChangedServicesExtractor.of(services("a", "b", "c", "gone"), services("a", "b", "new", "c")))
                .hasValue(services("a", "new"));
    }

    private static String hop(String route) {
        return "    \":hop1:%s\":\n      headers: {customRequestHeaders: {X-Outrider-Hop: \"1\"}}\n".formatted(route);
    }

    @Test
    void theMiddlewareOfAHopGoesWithItsRoute() {
        assertThat(ChangedServicesExtractor.of(
                        services("a", "b") + hop("b"), services("a", "b", "c") + hop("b") + hop("c:http")))
                .hasValue(services("a", "c") + hop("c:http"));
    }

    @Test
    void routesThatShareTheirRoutersAreLeftOutWhileTheyStay() {
        assertThat(ChangedServicesExtractor.of(
                        services("a", ":with:b") + hop(":with:b"),
                        services("a", ":with:b", ":with:c") + hop(":with:b") + hop(":with:c")))
                .hasValue(services("a", ":with:c") + hop(":with:c"));
    }

    @Test
    void aRouteThatLosesTheMiddlewareOfItsHopIsFound() {
        String routes =
                services("a", "b").replace("\"b\"\n      middlewares: [", "\"b\"\n      middlewares: [\":hop1:b\", ");
        DynamicConfigurationCheck check = new DynamicConfigurationCheck();
        assertThat(errors(check, routes + hop("b"))).isEmpty();

        assertThat(errors(check, routes)).singleElement().asString().contains("router 'b'", ":hop1:b");
    }

    @Test
    void whatIsGoneAndStillNamedIsFound() {
        String before = services("a", "b", "c").replace("service: \"b\"", "service: \"c\"");
        DynamicConfigurationCheck check = new DynamicConfigurationCheck();
        assertThat(errors(check, before)).isEmpty();

        assertThat(errors(check, services("a", "b").replace("service: \"b\"", "service: \"c\"")))
                .singleElement()
                .asString()
                .contains("router 'b'", "'c'");
    }

    @Test
    void aWrongRuleIsFoundAlthoughAFileBesideItHasChangedToo() throws Exception {
        DynamicConfigurationCheck check = new DynamicConfigurationCheck();
        assertThat(errors(check, services("a", "b"))).isEmpty();

        Files.writeString(Files.createDirectory(directory.resolve("dynamic")).resolve("mine.yaml"), services("other"));

        assertThat(errors(check, services("a", "b").replace("Host(`b`)", "Hots(`b`)")))
                .singleElement()
                .asString()
                .contains("router 'b'", "Hots");
    }

    @Test
    void anUnchangedRuleIsCheckedAgainForAnotherSyntax() {
        AtomicReference<TraefikDialect> dialect =
                new AtomicReference<>(new TraefikDialect(TraefikDialect.USUAL.version(), true));
        DynamicConfigurationCheck check = new DynamicConfigurationCheck(dialect::get, Set::of);
        String old = services("a", "b").replace("Host(`b`)", "Headers(`b`, `c`)");
        assertThat(errors(check, old)).isEmpty();

        dialect.set(TraefikDialect.USUAL);

        assertThat(errors(check, old)).singleElement().asString().contains("router 'b'");
    }

    @Test
    void anotherFileBesideItHasAllOfItReadAgain() throws Exception {
        DynamicConfigurationCheck check = new DynamicConfigurationCheck();
        assertThat(errors(check, services("a", "b"))).isEmpty();

        Files.writeString(Files.createDirectory(directory.resolve("dynamic")).resolve("mine.yaml"), services("b"));

        assertThat(errors(check, services("a", "b", "c")))
                .isNotEmpty()
                .allMatch(line -> line.contains("'b' is also defined at"));
    }
}
