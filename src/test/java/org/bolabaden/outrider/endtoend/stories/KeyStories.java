package org.bolabaden.outrider.endtoend.stories;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.bolabaden.outrider.endtoend.rig.Reports.eventually;
import static org.bolabaden.outrider.endtoend.stories.OwnTraefiksIT.alder;
import static org.bolabaden.outrider.endtoend.stories.OwnTraefiksIT.birch;
import static org.bolabaden.outrider.endtoend.stories.OwnTraefiksIT.fleet;
import static org.bolabaden.outrider.endtoend.stories.OwnTraefiksIT.stranger;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.bolabaden.outrider.endtoend.rig.ClientRequest;
import org.bolabaden.outrider.endtoend.rig.ClientResponse;
import org.bolabaden.outrider.endtoend.rig.FleetClient;
import org.bolabaden.outrider.endtoend.rig.FleetNode;
import org.bolabaden.outrider.endtoend.rig.NodeOutrider;
import org.bolabaden.outrider.endtoend.rig.Reports;
import org.bolabaden.outrider.endtoend.rig.Sites;
import org.bolabaden.outrider.endtoend.rig.Source;
import org.junit.jupiter.api.Test;

/** The login to Traefik's API, the key to HAProxy's listener and a key in a router's rule stay secret. */
abstract class KeyStories {
    private static final Pattern API_HOST = Pattern.compile("[0-9a-f]+\\.outrider\\.invalid");
    /** The file has the braces around {@code SHA} as escapes. */
    private static final Pattern API_HASH = Pattern.compile("(?<=SHA.u007d)[^\"]+");
    /** The password is in no file, so it is looked for by its form: bare, and as the value of {@code Authorization}. */
    private static final Pattern API_PASSWORD =
            Pattern.compile("\\b[0-9a-f]{48}\\b(?!\\.outrider\\.invalid)|b3V0cmlkZXI6");

    private static final Pattern HOP_KEY = Pattern.compile("(?<=-m str )[0-9a-f]{32}");

    private static final String RULE_KEY = "mellow-otter-4711";

    private static Path apiFile(FleetNode node) {
        return node.dynamic().resolve("outrider-api.yaml");
    }

    private static String find(Pattern pattern, Path file) {
        try {
            return pattern.matcher(Files.readString(file))
                    .results()
                    .findFirst()
                    .orElseThrow()
                    .group();
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    @Test
    void noAnswerCommandLogOrApplicationHasAKey() throws IOException {
        List<String> keys = List.of(
                find(API_HASH, apiFile(alder)),
                find(API_HASH, apiFile(birch)),
                find(HOP_KEY, birch.haproxy().rendered()));
        String bearer = "Bearer " + Files.readString(fleet.peersToken());
        List<String> outputs = new ArrayList<>();
        Sites.publish(alder, "echo1");
        Sites.publish(birch, "echo2");

        for (FleetNode node : fleet.nodes()) {
            for (String site : List.of("echo1", "echo2")) {
                ClientResponse echo = stranger.awaitStatus(200, node, Sites.url(site));
                outputs.add(echo.body() + echo.headers());
            }
            for (String route : List.of(
                    "status", "local", "discovered", "services", "backends", "plan", "events", "overview", "peers")) {
                String url = "http://%s:%d/api/v1/%s".formatted(node.privateAddress(), NodeOutrider.API_PORT, route);
                outputs.add(fleet.client(Source.LAN)
                        .awaitStatus(200, node, ClientRequest.of(url).with("Authorization", bearer))
                        .body());
            }
            outputs.add(node.outrider().log()
                    + node.haproxy().log()
                    + node.traefik().log());
        }
        Stream.of("discovered", "status", "lint")
                .forEach(command -> outputs.add(birch.outrider().run(command).text()));

        assertThat(outputs)
                .allSatisfy(output -> assertThat(output).doesNotContain(keys).doesNotContainPattern(API_PASSWORD));
    }

    @Test
    void theOtherNodeShowsNoKeyThatALabelsRuleAsksFor() {
        alder.label("hook", """
            http:
              routers: {shop-hook: {rule: 'Host(`hook.example.org`) && Header(`X-Api-Key`, `%s`)', service: hook, tls: {}}}
              services: {hook: %s}
            """.formatted(RULE_KEY, alder.service("hook")));

        eventually(() -> assertThat(Reports.discovered(birch).toString()).contains("X-Api-Key"));
        assertThat(Reports.discovered(birch)
                        + birch.outrider().log()
                        + birch.outrider().run("discovered").text())
                .doesNotContain(RULE_KEY);
    }

    @Test
    void aLocalUserWhoReadsOutridersFilesCannotAskTraefiksApi() {
        for (FleetNode node : fleet.nodes()) {
            ClientRequest request = ClientRequest.of("https://" + find(API_HOST, apiFile(node)) + "/api/rawdata");
            String credentials = Base64.getEncoder()
                    .encodeToString(find(API_HASH, apiFile(node)).getBytes(UTF_8));
            try (FleetClient local = node.client("127.0.0.1")) {
                assertThat(local.askAt("127.0.0.1", request).status()).isEqualTo(401);
                assertThat(local.askAt("127.0.0.1", request.with("Authorization", "Basic " + credentials))
                                .status())
                        .isEqualTo(401);
            }
        }
    }

    /** The names of Outrider's routers have a colon, which those of labels cannot have. */
    @Test
    void outridersOwnRoutersAreNotTakenForContainers() {
        Sites.awaitHeard(fleet, alder, birch);

        assertThat(fleet.nodes())
                .flatMap(node -> Reports.discovered(node).findValuesAsText("router"))
                .isNotEmpty()
                .noneMatch(router -> router.contains(":"));
    }
}
