package org.bolabaden.outrider.damage.sites;

import java.util.function.Consumer;
import org.bolabaden.outrider.acceptance.NginxConfiguration;

/** How a site's only container fails, and how its owner mends it. */
enum Breakdown {
    CRASH(Copy::crash, copy -> copy.start(0)),
    CRASH_UNDER_RM(
            copy -> {
                copy.crash();
                copy.remove();
            },
            copy -> copy.start(0)),
    PORT_CLOSED(Copy::killProgram, Copy::startProgram),
    FROZEN(copy -> copy.signal("STOP"), copy -> copy.signal("CONT")),
    DATABASE_LOST(copy -> copy.setFile("broken", true), copy -> copy.setFile("broken", false)),
    STOPPED_AND_FORGOTTEN(Copy::stop, copy -> copy.start(0)),
    BROKEN_RELEASE(copy -> release(copy, true), copy -> release(copy, false));

    final Consumer<Copy> begin;
    final Consumer<Copy> mend;

    Breakdown(Consumer<Copy> begin, Consumer<Copy> mend) {
        this.begin = begin;
        this.mend = mend;
    }

    private static void release(Copy copy, boolean broken) {
        copy.stop();
        copy.remove();
        copy.setFile("broken", broken);
        copy.start(0);
    }

    /** Returns the script of an nginx whose page answers 500 while the file {@code broken} exists. Any other path redirects to the page. */
    static String nginx(String page) {
        String server =
                "listen $AT:8000; absolute_redirect off; location / { return 302 %s; } location = %1$s { if (-f $PWD/broken) { return 500; } return 200 page; }";
        return "echo \"%s\" >nginx.conf\nexec nginx -p $PWD/ -c nginx.conf -e error.log\n"
                .formatted(NginxConfiguration.of(server.formatted(page)));
    }
}
