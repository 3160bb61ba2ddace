package org.bolabaden.outrider.damage.sites;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.bolabaden.outrider.blackbox.Pki;
import org.bolabaden.outrider.blackbox.Sidecar;
import org.bolabaden.outrider.endtoend.rig.ClientRequest;
import org.bolabaden.outrider.endtoend.rig.FleetClient;
import org.bolabaden.outrider.endtoend.rig.FleetNode;
import org.bolabaden.outrider.endtoend.rig.FleetPhone;
import org.bolabaden.outrider.endtoend.rig.Reports;
import org.bolabaden.outrider.endtoend.rig.Sites;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * Seeded rounds in which nothing is broken, or for less than 100 s. Those of different sites overlap, and the reboots
 * come last.
 */
class LongOrdinaryLife {
    private static final long SEED = Long.getLong("outrider.life.seed", 1);
    private static final int ROUNDS = Integer.getInteger("outrider.life.rounds", 25);
    private static final int REBOOTS = Math.ceilDiv(ROUNDS, 50);
    private static final int SECONDS_BETWEEN_ROUNDS = 75;
    private static final Set<String> TAKING_OUT =
            Set.of("backend_down", "backend_held", "backend_ejected", "route_lost");

    private final Random random = new Random(SEED);
    private final Map<Site, Application> applications = new LinkedHashMap<>();
    private final List<Absence> absences = new CopyOnWriteArrayList<>();

    private record Round(int number, Habit habit, long seed) {}

    /** A time in which the owner had stopped a container of the site. */
    private record Absence(Site site, Instant from, Instant until) {
        boolean explains(JsonNode event) {
            return event.path("service").asText().equals(site.host())
                    && time(event).isAfter(from)
                    && time(event).isBefore(until);
        }
    }

    @Test
    void thePhoneStaysSilentAndNoSiteIsTakenOut(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path directory)
            throws IOException {
        try (SiteFleet fleet = new SiteFleet(directory, 3, "")) {
            add(fleet, "plain", Set.of());
            add(fleet, "guarded", Set.of(SiteFleet.Trait.PASSWORD, SiteFleet.Trait.HEALTH_CHECK));
            add(fleet, "twin", Set.of(SiteFleet.Trait.TWIN));
            List<Breakdown> routine = Stream.of(Breakdown.values())
                    // A prune adds its own time to an interruption.
                    .filter(kind -> !kind.isCrash() && kind != Breakdown.PRUNED)
                    .toList();
            List<Runnable> lanes = new ArrayList<>();
            Stream.generate(() -> Interruption.draw(fleet, routine, 99, random))
                    .limit(ROUNDS / 2)
                    .forEach(round -> lanes.add(() -> interrupt(fleet, round)));
            draw().forEach((site, rounds) -> lanes.add(() -> rounds.forEach(round -> live(fleet, site, round))));
            lanes.addAll(troublesOfOthers(fleet));
            fleet.start(SEED);
            Instant began = Instant.now();
            try {
                Time.together(lanes, Runnable::run);
                random.ints(REBOOTS, 0, 3).forEach(number -> reboot(fleet, fleet.node(number), fleet.node(number + 1)));
            } finally {
                Stream.of("error", "warn")
                        .forEach(
                                level -> fleet.phone.since(Instant.EPOCH, level).forEach(System.out::println));
            }
            judge(fleet, began);
        }
    }

    @Test
    void aBannedClientAndASilentNameServerAloneSendNoMessage(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path directory)
            throws IOException {
        try (SiteFleet fleet = new SiteFleet(directory, 2, "0s")) {
            List<Runnable> lanes = troublesOfOthers(fleet);
            fleet.start(SEED);
            Instant began = Instant.now();

            Time.together(lanes, Runnable::run);

            assertThat(fleet.phone.since(began, "warn")).isEmpty();
        }
    }

    /** Adds a site behind a bouncer. Its only client is banned, and the name server fails for a minute. */
    private static List<Runnable> troublesOfOthers(SiteFleet fleet) {
        Site site = fleet.add(
                ClientRequest.of(Sites.url("bounced")), Breakdown.nginx("/"), Set.of(SiteFleet.Trait.BOUNCER));
        return List.of(() -> fleet.zone.failFor(60), () -> {
            try (FleetClient banned = fleet.fleet.newClient(Bouncer.BANNED)) {
                for (int request = 0; request < 40; request++) {
                    assertThat(banned.ask(fleet.node(request), site.page()).status())
                            .isEqualTo(403);
                    Time.pass(2);
                }
            }
        });
    }

    private void add(SiteFleet fleet, String form, Set<SiteFleet.Trait> traits) {
        for (Application application : Application.values()) {
            ClientRequest page =
                    application.pageAt(form + "-" + application.name().toLowerCase(Locale.ROOT));
            applications.put(fleet.add(page, application.script, traits), application);
        }
    }

    /** The habits take turns. Each goes to one of the sites that fit it and have the fewest rounds. */
    private Map<Site, List<Round>> draw() {
        Map<Site, List<Round>> lanes = new LinkedHashMap<>();
        List<Site> sites = new ArrayList<>(applications.keySet());
        sites.forEach(site -> lanes.put(site, new ArrayList<>()));
        for (int number = 1; number <= ROUNDS - REBOOTS; number++) {
            Habit habit = Habit.values()[(number - 1) % Habit.values().length];
            Collections.shuffle(sites, random);
            sites.stream()
                    .filter(site -> habit.fits(applications.get(site)))
                    .map(lanes::get)
                    .min(Comparator.comparing(List::size))
                    .orElseThrow()
                    .add(new Round(number, habit, random.nextLong()));
        }
        return lanes;
    }

    private void interrupt(SiteFleet fleet, Interruption round) {
        Outage outage = round.run(fleet);
        absences.add(new Absence(round.site(), outage.began(), outage.ended().plusSeconds(10)));
    }

    private void live(SiteFleet fleet, Site site, Round round) {
        Instant began = Instant.now();
        System.out.printf("%s round %d: %s of %s%n", began, round.number(), round.habit(), site.host());
        round.habit().live(fleet, site, applications.get(site), new Random(round.seed()));
        if (round.habit() == Habit.UPDATE) {
            absences.add(new Absence(site, began, Instant.now()));
        }
        Time.pass(SECONDS_BETWEEN_ROUNDS);
    }

    /** Follows docs/deploy.md#reboot-a-host, while each site has a client at another node. */
    private void reboot(SiteFleet fleet, FleetNode node, FleetNode other) {
        Instant began = Instant.now();
        System.out.printf("%s reboot of %s%n", began, node);
        fleet.visiting(other, fleet.sites.stream().map(Site::page).toList(), () -> {
            type(node, "drain", node.name(), "--reason", "kernel update", "--for", "30m", "--force");
            Time.pass(5);
            fleet.shutDown(node);
            Time.pass(random.nextInt(20, 50));
            fleet.switchOn(node);
            type(other, "undrain", node.name());
            fleet.awaitServing(node);
        });
        fleet.sites.stream()
                .filter(site -> site.copies().stream().anyMatch(copy -> copy.node == node))
                .forEach(site -> absences.add(new Absence(site, began, Instant.now())));
        Time.pass(SECONDS_BETWEEN_ROUNDS);
    }

    private static void type(FleetNode node, String... command) {
        Pki.Programs.Ended ended = node.outrider().run(command);
        assertThat(ended.exit()).as(ended.toString()).isZero();
    }

    private static Instant time(JsonNode event) {
        return Instant.parse(event.path("ts").asText());
    }

    private void judge(SiteFleet fleet, Instant began) {
        List<JsonNode> outs = fleet.fleet.nodes().stream()
                .flatMap(node -> node.outrider().log().lines())
                .filter(line -> line.startsWith("{"))
                .map(line -> new Sidecar.Response(200, "", line).json())
                .filter(event -> TAKING_OUT.contains(event.path("event").asText())
                        && time(event).isAfter(began))
                .toList();
        List<JsonNode> needless = outs.stream()
                .filter(event -> absences.stream().noneMatch(absence -> absence.explains(event)))
                .toList();
        needless.forEach(System.out::println);
        List<FleetPhone.Received> messages = fleet.phone.since(began, "error");
        System.out.printf(
                "Seed %d, %d rounds: %d messages at error (%d alarms), %d at warn, %d sites taken out, %d alarms of the plain monitor%n",
                SEED,
                ROUNDS,
                messages.size(),
                messages.stream().filter(FleetPhone.Received::rings).count(),
                fleet.phone.since(began, "warn").size(),
                needless.stream().map(event -> event.path("service")).distinct().count(),
                fleet.monitors.values().stream()
                        .mapToInt(monitor -> monitor.alerts.size())
                        .sum());

        assertThat(outs).as("the logs show the containers that were stopped").isNotEmpty();
        assertThat(messages).isEmpty();
        for (FleetNode node : fleet.fleet.nodes()) {
            assertThat(Reports.overview(node).path("condition").asText())
                    .as("an alarm from before the rounds: " + Reports.headline(node))
                    .isNotEqualTo("down");
        }
        assertThat(needless).isEmpty();
        Instant crashed = Instant.now();
        Site control = fleet.sites.getFirst();
        control.copies().getFirst().crash();
        Time.until(
                () -> "the phone can ring",
                () -> fleet.phone.since(crashed, "error").stream()
                        .anyMatch(message -> message.reports(control.host())));
    }
}
