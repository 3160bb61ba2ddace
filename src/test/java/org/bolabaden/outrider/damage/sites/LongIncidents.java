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
import org.bolabaden.outrider.endtoend.rig.Sites;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Failures of a whole node, which cannot overlap. No site has a client. */
class LongIncidents {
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
            incident(fleet, "Traefik on cedar is down", cedar.traefik()::kill, cedar.traefik()::start);
            incident(fleet, "HAProxy on alder is down", alder.haproxy()::kill, alder.haproxy()::start);
            incident(fleet, "alder does not answer", () -> fleet.switchOff(alder), () -> fleet.switchOn(alder));
            softly.assertAll();
        }
    }

    private void incident(SiteFleet fleet, String rootCause, Runnable begin, Runnable mend) {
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
                .hasSize(1)
                .allMatch(message -> message.title().contains(": " + rootCause));
        softly.assertThat(fleet.phone.since(mended, "error"))
                .as("the end of: " + rootCause)
                .hasSize(1)
                .noneMatch(FleetPhone.Received::rings);
    }
}
