package org.bolabaden.outrider.endtoend.stories;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.bolabaden.outrider.endtoend.rig.Fleet;
import org.bolabaden.outrider.endtoend.rig.FleetNode;
import org.bolabaden.outrider.endtoend.rig.OpenSessions;
import org.bolabaden.outrider.endtoend.rig.Reports;
import org.bolabaden.outrider.endtoend.rig.Sites;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * Measures HAProxy's memory on an installed node that gets fifty new ports, with a WebSocket through it opened before
 * each.
 */
class LongReloads {
    private static final int RELOADS = 50;
    // These two stand in docs/reference/installer.md#capacity.
    private static final int OLD_WORKERS = 16;
    private static final long BOUND_MIB = 250;

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path directory;

    @Test
    void theYoungestSessionsLiveAndTheMemoryIsBounded() throws IOException {
        List<OpenSessions> sessions = new ArrayList<>();
        try (Fleet fleet = Fleet.installed(directory, 2)) {
            FleetNode node = fleet.node(2);
            fleet.node(1).docker().runSite("chat");
            fleet.start();
            Reports.awaitHop(node, fleet.node(1), "proxy");
            Reports.awaitClientsAddress(fleet, node, Sites.url("chat"));
            long before = mebibytes(node);

            StringBuilder ports = new StringBuilder("tcp:\n");
            for (int reload = 0; reload < RELOADS; reload++) {
                sessions.add(new OpenSessions(fleet, "chat"));
                long worker = worker(node);
                ports.append("  db%d: {port: %d, backends: [{host: %s, port: 443}]}\n"
                        .formatted(reload, 7000 + reload, fleet.node(1).privateAddress()));
                fleet.services(ports.toString());
                Reports.eventually(() -> assertThat(worker(node)).isNotIn(worker, 0L));
            }

            // The master and the current worker are the two further processes.
            Reports.eventually(() -> assertThat(processes(node)).hasSizeLessThanOrEqualTo(OLD_WORKERS + 2));
            long after = mebibytes(node);
            System.out.printf(
                    "HAProxy had %d MiB, and has %d MiB in %d processes%n",
                    before, after, processes(node).size());
            assertThat(after).isLessThanOrEqualTo(BOUND_MIB);
            assertThat(sessions.getFirst().open()).hasSize(1);
            assertThat(sessions.subList(RELOADS - OLD_WORKERS, RELOADS))
                    .allMatch(pair -> pair.open().size() == 2);
        } finally {
            sessions.forEach(OpenSessions::close);
        }
    }

    private static long worker(FleetNode node) {
        return node.outrider().json("/api/v1/status").at("/haproxy/pid").asLong();
    }

    private static List<ProcessHandle> processes(FleetNode node) {
        ProcessHandle first = ProcessHandle.of(node.haproxy().pid()).orElseThrow();
        return Stream.concat(Stream.of(first), first.descendants())
                .filter(process -> process.info().command().orElse("").endsWith("haproxy"))
                .toList();
    }

    /** Sums the proportional set sizes, in which a page that the processes share counts once. */
    private static long mebibytes(FleetNode node) throws IOException {
        long kibibytes = 0;
        for (ProcessHandle process : processes(node)) {
            kibibytes += Files.readAllLines(Path.of("/proc/" + process.pid() + "/smaps_rollup")).stream()
                    .filter(line -> line.startsWith("Pss:"))
                    .mapToLong(line -> Long.parseLong(line.replaceAll("[^0-9]", "")))
                    .sum();
        }
        return kibibytes / 1024;
    }
}
