package org.bolabaden.outrider.damage.sites;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.bolabaden.outrider.endtoend.rig.ClientRequest;
import org.bolabaden.outrider.endtoend.rig.FleetNode;
import org.bolabaden.outrider.endtoend.rig.FleetPhone;
import org.bolabaden.outrider.endtoend.rig.Sites;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Hosts are rebooted without a drain, and ten seconds later sites on both nodes fail for over three minutes. */
class LongOutagesAfterABoot {
    private static final int SECONDS_OFF = 20;
    private static final int SECONDS_AFTER_THE_BOOT = 10;
    private static final int SECONDS_DOWN = 190;
    // Ten seconds of the two minutes are allowed for noticing and sending.
    private static final int SILENT_SECONDS = 110;

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path directory;

    @Test
    void eachOutageIsOneAlertWhenOneHostHasBooted() throws IOException {
        failAfterTheBootOf(1);
    }

    @Test
    void eachOutageIsOneAlertWhenAllHostsHaveBooted() throws IOException {
        failAfterTheBootOf(2);
    }

    private void failAfterTheBootOf(int hosts) throws IOException {
        try (SiteFleet fleet = new SiteFleet(directory, 2, "")) {
            List<Interruption> rounds = Stream.of(Breakdown.ERROR_PAGE, Breakdown.STOPPED, Breakdown.PORT_CLOSED)
                    .flatMap(kind -> fleet.fleet.nodes().stream().map(_ -> interruption(fleet, kind)))
                    .toList();
            fleet.addHealthySites();
            fleet.start(1);
            List<FleetNode> rebooted = fleet.fleet.nodes().subList(0, hosts);
            Instant shutdown = Instant.now();
            Map<Interruption, Outage> outages = new ConcurrentHashMap<>();

            Time.together(rebooted, node -> reboot(fleet, node));
            Time.together(rounds, round -> outages.put(round, round.run(fleet)));

            List<FleetPhone.Received> messages = fleet.phone.since(shutdown, "error");
            messages.forEach(System.out::println);
            outages.forEach((round, outage) -> {
                // A node that has kept running counts the reboot and the outage as one flapping site.
                boolean flapped =
                        hosts == 1 && rebooted.contains(round.site().copies().getFirst().node);
                assertThat(outage.flaws()).as(round.site().host()).isEmpty();
                assertThat(outage.alerts())
                        .as(round.site().host())
                        .singleElement()
                        .matches((flapped ? shutdown : outage.began()).plusSeconds(SILENT_SECONDS)::isBefore);
            });
            assertThat(messages.stream().flatMap(message -> message.text().lines()))
                    .filteredOn(line -> line.startsWith("✖"))
                    .hasSameSizeAs(rounds);
        }
    }

    private static Interruption interruption(SiteFleet fleet, Breakdown kind) {
        Site site = fleet.add(
                ClientRequest.of(Sites.url("site" + (fleet.sites.size() + 1))), Breakdown.nginx("/"), Set.of());
        return new Interruption(
                site, kind, 500, List.of(SECONDS_DOWN), List.of(), fleet.node(0), SECONDS_AFTER_THE_BOOT);
    }

    private static void reboot(SiteFleet fleet, FleetNode node) {
        fleet.shutDown(node);
        Time.pass(SECONDS_OFF);
        fleet.switchOn(node);
    }
}
