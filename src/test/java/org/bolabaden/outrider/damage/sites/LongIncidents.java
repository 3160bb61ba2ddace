package org.bolabaden.outrider.damage.sites;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.assertj.core.api.SoftAssertions;
import org.bolabaden.outrider.endtoend.rig.ClientRequest;
import org.bolabaden.outrider.endtoend.rig.FleetNode;
import org.bolabaden.outrider.endtoend.rig.FleetPhone;
import org.bolabaden.outrider.endtoend.rig.Reports;
import org.bolabaden.outrider.endtoend.rig.Sites;
import org.bolabaden.outrider.released.ReleasedProgram;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * Failures of a whole node, which cannot overlap, and a fleet in which one node runs an earlier release. No site has a
 * client.
 */
class LongIncidents {
    private static final String EARLIER_RELEASE = "633e50a";

    private final SoftAssertions softly = new SoftAssertions();

    @Test
    void eachIncidentIsOneMessageAndOneAllClear(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path directory)
            throws IOException {
        try (SiteFleet fleet = new SiteFleet(directory, 3, "0s")) {
            for (int number = 1; number <= 9; number++) {
                fleet.add(
                        ClientRequest.of(Sites.url("site" + number)),
                        Breakdown.nginx("/"),
                        number > 6 ? Set.of(SiteFleet.Trait.TWIN) : Set.of());
            }
            fleet.start(1);
            FleetNode alder = fleet.node(0);
            FleetNode cedar = fleet.node(2);
            incident(fleet, "Traefik on cedar is down", 1, cedar.traefik()::kill, cedar.traefik()::start);
            incident(fleet, "HAProxy on alder is down", 1, alder.haproxy()::kill, alder.haproxy()::start);
            incident(fleet, "alder does not answer", 1, () -> fleet.switchOff(alder), () -> fleet.switchOn(alder));

            // The earlier release has no delay, and does not know its key.
            alder.outrider().set("notify", "[%s]".formatted(fleet.phone.receiver("error", "")));
            alder.outrider().program(ReleasedProgram.command(EARLIER_RELEASE)).restart();
            Time.until(() -> "alder is well", () -> Reports.headline(alder).startsWith("All is well"));
            Time.pass(30);
            Copy copy = fleet.copiesOn(cedar).getFirst();
            incident(fleet, "site3.example.org is down", 2, copy::crash, () -> copy.start(0));
            softly.assertAll();
        }
    }

    private void incident(SiteFleet fleet, String rootCause, int senders, Runnable begin, Runnable mend) {
        Instant began = Instant.now();
        begin.run();
        Time.pass(50);
        List<FleetPhone.Received> alerts = fleet.phone.since(began, "error");
        Instant mended = Instant.now();
        mend.run();
        Time.within(150, () -> fleet.phone.since(mended, "error").stream().anyMatch(message -> !message.rings()));
        Time.pass(25);

        System.out.printf("%s, from %s to %s%n", rootCause, began, mended);
        Stream.of("error", "warn")
                .forEach(level -> fleet.phone.since(began, level).forEach(System.out::println));
        softly.assertThat(alerts)
                .as(rootCause)
                .hasSize(senders)
                .allMatch(message -> message.title().contains(": " + rootCause));
        softly.assertThat(fleet.phone.since(mended, "error"))
                .as("the end of: " + rootCause)
                .hasSize(senders)
                .noneMatch(FleetPhone.Received::rings);
    }
}
