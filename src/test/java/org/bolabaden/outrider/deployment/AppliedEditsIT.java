package org.bolabaden.outrider.deployment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bolabaden.outrider.deployment.AppliedFleet.STATIC;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.bolabaden.outrider.blackbox.Debian;
import org.bolabaden.outrider.deployment.AppliedFleet.Cut;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code outrider apply} on three nodes publishes nothing by accident, undoes no edit, and keeps its way back. */
class AppliedEditsIT {
    private static AppliedFleet fleet;

    @BeforeAll
    static void threeNodes(@TempDir Path directory) throws IOException {
        fleet = new AppliedFleet(directory, Optional.empty());
    }

    @AfterAll
    static void down() throws IOException {
        if (fleet != null) {
            fleet.close();
        }
    }

    private static String said(int exit, Debian.Ended ended) {
        assertThat(ended.exit()).as(ended.said()).isEqualTo(exit);
        return ended.said();
    }

    private static String middleware(int node, String name) throws IOException {
        String file = "traefik/dynamic/" + name + ".yaml";
        fleet.write(node, file, "http: {middlewares: {" + name + ": {compress: {}}}}\n");
        return file;
    }

    @Test
    @Tag("long")
    void aLoopbackAddressIsSharedOnlyOnPurpose() throws IOException {
        String file = "traefik/dynamic/blog.yaml";
        String blog = "http: {services: {blog: {loadBalancer: {servers: [{url: 'http://127.0.0.1:8080'}]}}}}\n";
        fleet.write(1, file, blog);

        assertThat(said(1, fleet.apply(1, "--anyway")))
                .contains(
                        "servers.url: http://127.0.0.1:8080",
                        file + " has the host-local address 127.0.0.1:8080",
                        "# this node only",
                        "# same on every node");
        assertThat(fleet.read(2, file)).isEmpty();

        fleet.write(1, file, "# same on every node\n" + blog);
        said(0, fleet.apply(1));
        assertThat(fleet.read(2, file)).isPresent();
    }

    @Test
    @Tag("long")
    void aDeletionStaysAfterARunFromANodeThatHadMissedTheFile() throws IOException {
        String file = middleware(1, "files");
        said(1, fleet.apply(1, List.of(3)));
        middleware(3, "smaller");
        said(0, fleet.apply(3));
        Files.delete(fleet.file(2, file));
        String other = middleware(1, "shorter");

        assertThat(said(0, fleet.apply(1))).contains("keep " + file);

        assertThat(fleet.read(2, file)).isEmpty();
        assertThat(fleet.read(2, other)).isPresent();
    }

    @Test
    @Tag("long")
    void aRunFromANodeThatAnInterruptedRunHasNotReachedFinishesItAndSharesNoLaterEdit() throws IOException {
        fleet.node(1).sh("sed -i -E 's/graceTimeOut: [0-9]+s/graceTimeOut: 77s/' /etc/bolabaden/" + STATIC);
        String added = "traefik/dynamic/added.yaml";
        for (int node : AppliedFleet.NODES) {
            fleet.write(node, "traefik/users", "admin:secret\n");
        }
        fleet.write(1, added, "http: {middlewares: {added: {basicAuth: {usersFile: /etc/traefik/users}}}}\n");
        assertThat(fleet.applyUntil(1, List.of(), Cut.INT, 2, "restarted")).isEmpty();
        fleet.awaitQuiet();
        String later = middleware(1, "later");
        assertThat(said(0, fleet.apply(3, "--dry-run"))).contains("would first take the edits", added);
        assertThat(fleet.read(3, added)).isEmpty();

        assertThat(said(0, fleet.apply(3))).contains("taking the edits that an earlier run has brought to node1");

        assertThat(AppliedFleet.NODES).allSatisfy(node -> {
            assertThat(fleet.read(node, STATIC).orElseThrow()).contains("graceTimeOut: 77s");
            assertThat(fleet.read(node, added)).isPresent();
            assertThat(fleet.runsItsSettings(node)).isTrue();
        });
        assertThat(fleet.read(3, later)).isEmpty();
    }

    @Test
    void aBadEditIsRolledBackAlthoughCtrlCHasEndedTheCommand() {
        Optional<String> before = fleet.read(1, STATIC);
        fleet.hideRouters(1);
        assertThat(fleet.applyUntil(1, List.of(), Cut.INT, 1, "judging")).isEmpty();

        assertThat(said(1, fleet.apply(1))).contains("site.example.org", "traefik.yml.rejected");

        assertThat(fleet.read(1, STATIC)).isEqualTo(before);
        assertThat(fleet.serves(1)).isTrue();
    }

    @Test
    @Tag("long")
    void aRunFromAnotherNodeRollsBackWhatAPowerFailureHasLeft() {
        Optional<String> before = fleet.read(1, STATIC);
        fleet.hideRouters(1);
        assertThat(fleet.applyUntil(1, List.of(), Cut.POWER, 1, "restarted")).isEmpty();
        assertThat(fleet.serves(1)).isFalse();

        assertThat(said(0, fleet.apply(2))).contains("finishing an interrupted run on node1.example.org");

        assertThat(fleet.read(1, STATIC)).isEqualTo(before);
        assertThat(fleet.serves(1)).isTrue();
    }

    @Test
    @Tag("long")
    void aNodeThatDiesIsLeftOutAndLaterKeepsAnEditThatWasMadeOnTopOfTheHalfDoneChange() {
        fleet.node(1).sh("sed -i s/180s/181s/ /etc/bolabaden/" + STATIC);
        assertThat(fleet.applyUntil(1, List.of(), Cut.POWER, 2, "restarted")).isEmpty();
        assertThat(fleet.read(3, STATIC).orElseThrow()).contains("181s");
        fleet.node(2).sh("sed -i s/INFO/WARN/ /etc/bolabaden/" + STATIC);

        said(0, fleet.apply(1));

        assertThat(fleet.read(2, STATIC).orElseThrow()).contains("181s", "WARN");
        assertThat(fleet.runsItsSettings(2)).isTrue();
        // The other tests expect no edit that is still to be shared.
        said(0, fleet.apply(2));
    }

    @Test
    @Tag("long")
    void aBadEditThatWaitsOnAnotherNodeIsRolledBackThere() throws IOException {
        fleet.hideRouters(2);
        String file = middleware(1, "harmless");

        assertThat(said(1, fleet.apply(1))).contains("node2.example.org got worse by an edit that was made there");

        assertThat(fleet.serves(2)).isTrue();
        said(0, fleet.apply(1));
        assertThat(fleet.read(2, file)).isPresent();
    }
}
