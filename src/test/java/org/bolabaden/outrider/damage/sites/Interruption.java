package org.bolabaden.outrider.damage.sites;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.endtoend.rig.ClientRequest;
import org.bolabaden.outrider.endtoend.rig.FleetNode;
import org.bolabaden.outrider.endtoend.rig.FleetPhone;

/**
 * A drawn failure of a site of its own, so that many can overlap.
 *
 * @param phases the seconds for which the site is down, up, down and so on
 * @param traffic what its clients request all the while
 */
record Interruption(
        Site site,
        Breakdown breakdown,
        int status,
        List<Integer> phases,
        List<ClientRequest> traffic,
        FleetNode entry,
        int afterSeconds) {
    private static final int MIN_SECONDS = 5;
    private static final int SECONDS_FOR_THE_RECOVERY = 200;

    /**
     * Adds the site to the fleet. Half of the failures are error pages if those are among the kinds, and a third of
     * those over a minute flap.
     */
    static Interruption draw(SiteFleet fleet, List<Breakdown> kinds, int maxSeconds, Random random) {
        String page = random.nextBoolean() ? "/" : "/login";
        Breakdown breakdown = random.nextBoolean() && kinds.contains(Breakdown.ERROR_PAGE)
                ? Breakdown.ERROR_PAGE
                : kinds.get(random.nextInt(kinds.size()));
        Set<SiteFleet.Trait> traits = Stream.concat(
                        Stream.of(SiteFleet.Trait.PASSWORD, SiteFleet.Trait.HEALTH_CHECK)
                                .filter(_ -> random.nextInt(3) == 0),
                        Stream.of(SiteFleet.Trait.BOUNCER).filter(_ -> breakdown == Breakdown.BOUNCER_REFUSES_ALL))
                .collect(Collectors.toSet());
        Site site = fleet.add(
                ClientRequest.of("https://site%d.example.org%s".formatted(fleet.sites.size() + 1, page)),
                Breakdown.nginx(page),
                traits);
        return new Interruption(
                site,
                breakdown,
                Breakdown.STATUSES.get(random.nextInt(Breakdown.STATUSES.size())),
                phases(random.nextInt(MIN_SECONDS, maxSeconds + 1), random),
                Stream.of(site.page(), site.at(Breakdown.STATIC_FILE))
                        .filter(_ -> random.nextInt(5) < 2)
                        .toList(),
                fleet.node(random.nextInt(6)),
                random.nextInt(10, 70));
    }

    private static List<Integer> phases(int seconds, Random random) {
        List<Integer> phases = new ArrayList<>();
        int left = seconds;
        boolean flaps = random.nextInt(3) == 0;
        while (flaps && left > 60) {
            int down = random.nextInt(20, Math.min(60, left - 35));
            int up = random.nextInt(10, 31);
            phases.addAll(List.of(down, up));
            left -= down + up;
        }
        phases.add(left);
        return phases;
    }

    /** Lets it happen, and returns what the phone and the monitor have reported. */
    Outage run(SiteFleet fleet) {
        List<Instant> turns = new ArrayList<>();
        fleet.visiting(entry, traffic, () -> {
            Time.pass(afterSeconds);
            for (int seconds : phases) {
                turns.add(Instant.now());
                if (turns.size() % 2 == 1) {
                    breakdown.begin(fleet, site, status);
                } else {
                    breakdown.end(fleet, site);
                }
                Time.pass(seconds);
            }
            breakdown.end(fleet, site);
            turns.add(Instant.now());
        });
        BooleanSupplier recovered =
                () -> !times(fleet, message -> message.clears(site.host())).isEmpty();
        Time.within(SECONDS_FOR_THE_RECOVERY, recovered);
        // A second node's message would follow within this time.
        Time.pass(10);
        Outage outage = new Outage(
                turns.getFirst(),
                turns.getLast(),
                Duration.ofSeconds(breakdown.isCrash() ? phases.getFirst() : 0),
                times(fleet, message -> message.reports(site.host())),
                times(fleet, message -> message.clears(site.host())),
                List.copyOf(fleet.monitors.get(site).alerts));
        System.out.printf(
                "%s %s: %s %d for %s s, clients of %s: %s%n",
                outage.began(),
                site.host(),
                breakdown,
                status,
                phases,
                traffic.stream().map(ClientRequest::path).toList(),
                outage);
        return outage;
    }

    private static List<Instant> times(SiteFleet fleet, Predicate<FleetPhone.Received> wanted) {
        return fleet.phone.since(Instant.EPOCH, "error").stream()
                .filter(wanted)
                .map(FleetPhone.Received::at)
                .toList();
    }
}
