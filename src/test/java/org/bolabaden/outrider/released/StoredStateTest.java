package org.bolabaden.outrider.released;

import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Map;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.core.health.drain.DrainFile;
import org.bolabaden.outrider.core.health.sentinel.decision.PrimaryStateFile;
import org.bolabaden.outrider.features.fleet.discovery.connectivity.HopProbeSnapshotFile;
import org.bolabaden.outrider.features.fleet.gone.GoneFile;
import org.bolabaden.outrider.features.fleet.peers.NodeReportJson;
import org.bolabaden.outrider.features.fleet.peers.PeerReportsFile;
import org.bolabaden.outrider.features.fleet.peers.Peers;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * State files and reports of the releases are read whole. Files with private codecs are tested in their
 * packages.
 */
class StoredStateTest {
    @TempDir
    Path scratch;

    @Test
    void drainsAreReadWhole() throws Exception {
        StoredFiles.assertReleasedAreReadWhole("drains.json", scratch, StoredStateTest::copyDrains);
        StoredFiles.assertReadWhole("drains.json", """
                {
                  "drains" : [ {
                    "target" : "site",
                    "kind" : "service",
                    "since" : "2026-12-29T03:15:01Z",
                    "forced" : false
                  } ],
                  "undrained" : [ {
                    "target" : "node2",
                    "kind" : "node",
                    "by" : "node3",
                    "since" : "2026-12-29T03:15:01Z"
                  } ]
                }""", scratch, StoredStateTest::copyDrains);
    }

    @Test
    void primariesAreReadWhole() throws Exception {
        StoredFiles.assertReleasedAreReadWhole("primaries.json", scratch, StoredStateTest::copyPrimaries);
        StoredFiles.assertReadWhole("primaries.json", """
                {
                  "services" : {
                    "redis-main" : {
                      "source" : "role",
                      "epoch" : 8,
                      "since" : "2026-12-29T03:15:01Z",
                      "by_votes" : true,
                      "proof" : "deposed",
                      "stale" : [ {
                        "epoch" : 7,
                        "host" : "fd00::1",
                        "port" : 6379
                      } ],
                      "failovers" : [ {
                        "from" : {
                          "host" : "a",
                          "port" : 1
                        },
                        "to" : {
                          "host" : "b",
                          "port" : 2
                        },
                        "epoch" : 7,
                        "steps" : [ {
                          "step" : "sdown",
                          "at" : "2026-12-29T03:15:01Z",
                          "detail" : ""
                        } ]
                      }, {
                        "epoch" : 8
                      } ]
                    }
                  }
                }""", scratch, StoredStateTest::copyPrimaries);
    }

    @Test
    void hopsAreReadWhole() throws Exception {
        StoredFiles.assertReleasedAreReadWhole(
                "hops.json",
                scratch,
                (from, to) -> HopProbeSnapshotFile.in(to)
                        .write(HopProbeSnapshotFile.in(from).read()));
    }

    @Test
    void goneAndForgottenNamesAreReadWhole() throws Exception {
        StoredFiles.assertReleasedAreReadWhole(
                "gone.json", scratch, (from, to) -> GoneFile.write(to, GoneFile.read(from)));
    }

    @Test
    void thePeersReportsAreReadWhole() throws Exception {
        StoredFiles.assertReleasedAreReadWhole("peers.json", scratch, (from, to) -> {
            Map<NodeName, URI> members = new LinkedHashMap<>();
            Released.json(from.resolve("peers.json"))
                    .path("peers")
                    .forEach(peer ->
                            members.put(new NodeName(peer.path("node").asText()), URI.create("http://peer.test")));
            PeerReportsFile.in(to)
                    .write(Peers.NONE.following(
                            members, PeerReportsFile.in(from).read(), false, Instant.EPOCH));
        });
    }

    @ParameterizedTest
    @ValueSource(strings = {"alder", "birch", "douglas"})
    void aRecordedReportIsReadWhole(String node) throws IOException {
        for (Path release : RecordedFleet.releases()) {
            assertReportIsReadWhole(Files.readString(release.resolve("fleet/answers/" + node + "/report.json")));
        }
    }

    @Test
    void aReportOfANodeInTroubleIsReadWhole() throws IOException {
        assertReportIsReadWhole("""
                {"node":"alder","version":"0.2.0","registry":{"version":"abc","since":"2026-12-29T03:15:01Z"},\
                "isolated":"no peer answers","backends":{"total":2,"not_up":[{"backend":"site/a:80","status":"down"}]},\
                "drains":[],"clock":"2026-12-29T03:15:01Z",\
                "undrained":[{"target":"a","kind":"node","by":"birch","since":"2026-12-29T03:15:01Z"}],\
                "in_force":[{"target":"b","kind":"node","by":"birch","since":"2026-12-29T03:15:01Z",\
                "serving":true,"sessions":7}],"peers":{},\
                "dead_proxies":{"HAProxy":"gone","Traefik":"gone"},\
                "vouched":["a","b"],"edition":"1-2-abc"}""");
    }

    private static void assertReportIsReadWhole(String report) throws IOException {
        byte[] copy = NodeReportJson.write(NodeReportJson.read(report.getBytes(StandardCharsets.UTF_8)));
        StoredFiles.assertHasAllValues("the report", report, new String(copy, StandardCharsets.UTF_8));
    }

    private static void copyDrains(Path from, Path to) throws IOException {
        DrainFile.in(to).write(DrainFile.in(from).read(new NodeName("edge.test")));
    }

    private static void copyPrimaries(Path from, Path to) throws IOException {
        PrimaryStateFile.read(PrimaryStateFile.in(from)).write(PrimaryStateFile.in(to));
    }
}
