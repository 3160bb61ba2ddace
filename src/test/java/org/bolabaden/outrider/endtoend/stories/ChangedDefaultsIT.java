package org.bolabaden.outrider.endtoend.stories;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.bolabaden.outrider.blackbox.Artefact;
import org.bolabaden.outrider.endtoend.rig.Container;
import org.bolabaden.outrider.endtoend.rig.Fleet;
import org.bolabaden.outrider.endtoend.rig.FleetNode;
import org.bolabaden.outrider.endtoend.rig.InstalledNode;
import org.bolabaden.outrider.endtoend.rig.Mount;
import org.bolabaden.outrider.endtoend.rig.Reports;
import org.bolabaden.outrider.released.ReleasedProgram;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Before an upgrade, this build lists the services of a running release that its defaults would change. */
class ChangedDefaultsIT {
    private static final String POOL = "outrider.copies=pool";

    private FleetNode alder;

    @Test
    void eachPoolWithoutTheLabelIsListedUntilItHasIt(@TempDir Path directory) throws IOException {
        try (Fleet fleet = Fleet.installed(directory, 2)) {
            alder = fleet.node(1);
            for (FleetNode node : fleet.nodes()) {
                node.outrider().program(ReleasedProgram.command());
                runCopies(node);
            }
            alder.docker().run("lone", site("lone"));
            Stream.of("blue", "green").forEach(project -> {
                alder.docker().run(project, release("shop", project));
                alder.docker().run(withVolume(alder, project + "-trial", release("trial", project)));
            });
            fleet.start();

            awaitListed("wiki.example.org", "issues.example.org", "shop.example.org", "cache");
            assertThat(typed("lint"))
                    .containsPattern("warning: wiki.example.org on alder .* on birch.*'outrider.copies: pool'");
            assertThat(affected(typed("node", "defaults").strip())).isEmpty();

            keepTheWikiAsAPoolWithData();
            awaitListed("wiki.example.org", "issues.example.org", "shop.example.org", "cache");

            alder.docker().remove("wiki");
            alder.docker().run("wiki", site("wiki"), POOL);
            alder.docker().remove("green");
            awaitListed("issues.example.org", "cache");

            aNodeThatHasNotSaidWhetherItIsPublicIsListedWithItsSites();
            anOlderCopyThatLacksTheOthersPasswordIsListed(fleet.node(2));
        }
    }

    private void anOlderCopyThatLacksTheOthersPasswordIsListed(FleetNode birch) {
        String guarded = "traefik.http.routers.panel.middlewares=guard";
        String guard = "traefik.http.middlewares.guard.";
        alder.docker().run("panel", site("panel"), POOL, guarded, guard + "forwardauth.address=http://127.0.0.1:1");
        Reports.eventually(
                () -> assertThat(Reports.discovered(birch).toString()).contains("panel.example.org"));
        birch.docker().run("panel", site("panel"), POOL, guarded, guard + "basicauth.users=ann:{SHA}x");

        Reports.eventually(() -> assertThat(affected("declared_pools"))
                .contains("panel.example.org on alder would serve without the access control of its copy on birch"));
    }

    private void aNodeThatHasNotSaidWhetherItIsPublicIsListedWithItsSites() {
        alder.docker().run("given", site("given"), "outrider.public=true");
        alder.outrider().unset("public");
        Reports.eventually(() -> assertThat(alder.installed().path(InstalledNode.STATE + "/outrider/owners.json"))
                .content()
                .contains("given.example.org"));

        Reports.eventually(() -> assertThat(affected("declared_pools"))
                .contains("alder has not said", "lone.example.org", "'public: true'")
                .doesNotContain("given.example.org"));

        alder.outrider().set("public", "false");
        assertThat(affected("declared_pools")).isEmpty();
    }

    private static void runCopies(FleetNode node) {
        node.docker().run("wiki", site("wiki"));
        node.docker().run("blog", site("blog"), POOL);
        node.docker().run(withVolume(node, "notes", site("notes")));
        node.docker()
                .run(
                        "forum",
                        site("forum"),
                        "traefik.http.routers.forum.middlewares=copies",
                        "traefik.http.middlewares.copies.headers.customrequestheaders.X-Outrider-Copies=pool");
        node.docker().run("tracker", "traefik.http.services.tracker.loadbalancer.server.port=9000");
        node.label(
                "tracker", "http: {routers: {issues: {rule: 'Host(`issues.example.org`)', service: tracker@docker}}}");
        node.docker()
                .run(node.docker()
                        .container("cache", "traefik.enable=false", "outrider.tcp=11211:9000")
                        .publishedAt(9301));
    }

    /** The release takes a state without this key for that of its predecessor, which pooled containers with data. */
    private void keepTheWikiAsAPoolWithData() throws IOException {
        Path owners = alder.installed().path(InstalledNode.STATE + "/outrider/owners.json");
        alder.outrider().stop();
        Files.writeString(owners, Files.readString(owners).replace("former_pools", "other"));
        alder.docker().remove("wiki");
        alder.docker().run(withVolume(alder, "wiki", site("wiki")));
        alder.outrider().start();
        Reports.eventually(
                () -> assertThat(alder.outrider().run("status").text()).contains("two copies of wiki"));
    }

    private static String site(String name) {
        return "traefik.http.routers.%1$s.rule=Host(`%1$s.example.org`)".formatted(name);
    }

    private static String[] release(String name, String project) {
        return new String[] {
            site(name),
            "traefik.http.services." + name + ".loadbalancer.server.port=9000",
            "com.docker.compose.project=" + project
        };
    }

    private static Container withVolume(FleetNode node, String name, String... labels) {
        return node.docker().container(name, labels).mounting(Mount.volume(name + "_data", "/data"));
    }

    private void awaitListed(String... names) {
        Reports.eventually(() -> assertThat(affected("").lines().filter(line -> !line.startsWith("If the copies")))
                .map(line -> line.split(" ", 2)[0])
                .containsExactlyInAnyOrder(names));
    }

    private String affected(String present) {
        return typed("node", "affected", "--present=" + present, "--docker", "/run/docker-filter/docker.sock");
    }

    private String typed(String... arguments) {
        var ended = alder.outrider().program(Artefact.command()).run(arguments);
        alder.outrider().program(ReleasedProgram.command());
        assertThat(ended.exit()).as(ended.text()).isZero();
        return ended.text().replaceAll("(?m)^WARNING: .*(Unsafe|netty).*\n", "");
    }
}
