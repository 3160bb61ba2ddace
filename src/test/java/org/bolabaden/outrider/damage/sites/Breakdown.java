package org.bolabaden.outrider.damage.sites;

import java.util.List;
import java.util.stream.Collectors;
import org.bolabaden.outrider.acceptance.NginxConfiguration;

/** How a site with one container fails, and how its owner mends it. */
enum Breakdown {
    ERROR_PAGE,
    STOPPED,
    PORT_CLOSED,
    FROZEN,
    BROKEN_RELEASE,
    CRASH,
    CRASH_UNDER_RM,
    PRUNED,
    BOUNCER_REFUSES_ALL,
    LOST_RECORD;

    static final List<Integer> STATUSES = List.of(400, 403, 404, 500, 502, 503, 504);
    static final String STATIC_FILE = "/style.css";

    boolean isCrash() {
        return this == CRASH || this == CRASH_UNDER_RM;
    }

    void begin(SiteFleet fleet, Site site, int status) {
        Copy copy = site.copies().getFirst();
        switch (this) {
            case ERROR_PAGE -> copy.answer(status);
            case STOPPED -> copy.stop();
            case PORT_CLOSED -> copy.killProgram();
            case FROZEN -> copy.signal("STOP");
            case BROKEN_RELEASE -> release(copy, status);
            case CRASH -> copy.crash();
            case CRASH_UNDER_RM -> {
                copy.crash();
                copy.remove();
            }
            case PRUNED -> {
                copy.stop();
                Time.pass(20);
                copy.prune();
            }
            case BOUNCER_REFUSES_ALL -> fleet.bouncer.refuseAll(site.host(), true);
            case LOST_RECORD -> fleet.zone.delete(site.host());
        }
    }

    void end(SiteFleet fleet, Site site) {
        Copy copy = site.copies().getFirst();
        switch (this) {
            case ERROR_PAGE -> copy.answer(200);
            case PORT_CLOSED -> copy.startProgram();
            case FROZEN -> copy.signal("CONT");
            case BROKEN_RELEASE -> release(copy, 200);
            case STOPPED, CRASH, CRASH_UNDER_RM, PRUNED -> copy.start(0);
            case BOUNCER_REFUSES_ALL -> fleet.bouncer.refuseAll(site.host(), false);
            case LOST_RECORD -> fleet.zone.add(site.host());
        }
    }

    private static void release(Copy copy, int status) {
        copy.stop();
        copy.remove();
        copy.answer(status);
        copy.start(0);
    }

    /**
     * Returns the script of an nginx whose page follows {@link Copy#answer}. Its static file always works, and other
     * paths redirect to the page.
     */
    static String nginx(String page) {
        String errors = STATUSES.stream()
                .map("if (-f $PWD/status-%d) { return %<d; }"::formatted)
                .collect(Collectors.joining(" "));
        String server =
                "listen $AT:8000; absolute_redirect off; location / { return 302 %1$s; } location = %1$s { %2$s return 200 page; } location = %3$s { return 200 file; }";
        return "echo \"%s\" >nginx.conf\nexec nginx -p $PWD/ -c nginx.conf -e error.log\n"
                .formatted(NginxConfiguration.of(server.formatted(page, errors, STATIC_FILE)));
    }
}
