package org.bolabaden.outrider.damage.sites;

import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.bolabaden.outrider.endtoend.rig.ClientRequest;
import org.bolabaden.outrider.endtoend.rig.FleetClient;
import org.bolabaden.outrider.endtoend.rig.FleetNode;

/** What happens to a healthy site on an ordinary day. */
enum Habit {
    LONG_POLLS,
    NO_FRONT_PAGE,
    UPDATE,
    PEAK,
    SCANNER,
    BROKEN_LINK,
    QUIET_NIGHT;

    private static final List<String> SCANNED = List.of(
            "/.env",
            "/.git/config",
            "/wp-login.php",
            "/admin/",
            "/phpmyadmin/index.php",
            "/actuator/health",
            "/backup.zip",
            "/%ff",
            "/");

    boolean fits(Application application) {
        return switch (this) {
            case LONG_POLLS -> !application.longPoll.isEmpty();
            case NO_FRONT_PAGE -> !application.hasFrontPage();
            default -> true;
        };
    }

    void live(SiteFleet fleet, Site site, Application application, Random random) {
        FleetNode entry = fleet.node(random.nextInt(3));
        // In half of the rounds the site has another client, whose page works.
        List<ClientRequest> others = this != QUIET_NIGHT && random.nextBoolean() ? List.of(site.page()) : List.of();
        Runnable aWhile = () -> Time.pass(random.nextInt(30, 60));
        fleet.visiting(entry, others, () -> {
            switch (this) {
                case LONG_POLLS ->
                    fleet.visiting(
                            entry, Collections.nCopies(random.nextInt(1, 9), site.at(application.longPoll)), aWhile);
                case NO_FRONT_PAGE -> fleet.visiting(entry, List.of(site.at("/")), aWhile);
                case BROKEN_LINK ->
                    fleet.visiting(
                            entry, Collections.nCopies(random.nextInt(1, 4), site.at(application.brokenLink)), aWhile);
                case UPDATE ->
                    site.copies().forEach(copy -> {
                        copy.update(random.nextInt(60));
                        Time.pass(10);
                    });
                case PEAK ->
                    Time.together(
                            Collections.nCopies(random.nextInt(10, 30), site.page()),
                            page -> ask(fleet, entry, Collections.nCopies(25, page)));
                case SCANNER ->
                    ask(
                            fleet,
                            entry,
                            Stream.generate(() -> guess(site, random))
                                    .limit(random.nextInt(50, 200))
                                    .toList());
                case QUIET_NIGHT -> Time.pass(random.nextInt(130, 160));
            }
        });
    }

    private static ClientRequest guess(Site site, Random random) {
        return ClientRequest.of("https://" + site.host() + SCANNED.get(random.nextInt(SCANNED.size())))
                .by(List.of("GET", "GET", "POST", "OPTIONS").get(random.nextInt(4)));
    }

    private static void ask(SiteFleet fleet, FleetNode node, List<ClientRequest> visits) {
        try (FleetClient client = fleet.client()) {
            visits.forEach(visit -> client.ask(node, visit));
        }
    }
}
