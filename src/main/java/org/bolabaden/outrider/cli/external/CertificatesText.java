package org.bolabaden.outrider.cli.external;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import org.bolabaden.outrider.cli.terminal.Terminal;
import org.bolabaden.outrider.features.certificates.CertificatesJson;

/** Prints the list of certificates as text. */
record CertificatesText(Terminal terminal, Instant now) {
    private static final int HOSTS_SHOWN = 3;

    void print(CertificatesJson.Listing all) {
        all.certificates().forEach(this::print);
        if (!all.shared()) {
            terminal.say("This node shares no certificates: watcher.yaml has no 'certificates:' section");
        } else if (all.certificates().isEmpty()) {
            terminal.say("The fleet has no certificate yet. Set certificates.email to have one requested for each host"
                    + " name, or put your own into certificates.import_dir on one node");
        }
        if (!all.edge().isEmpty()) {
            terminal.say("");
            terminal.say("This node's proxy presents:");
            all.edge()
                    .forEach(one ->
                            terminal.say("  " + hosts(one.hosts()) + ": " + validity(one.valid(), one.notAfter())));
        }
        for (CertificatesJson.Trouble fault : all.problems()) {
            terminal.say("");
            terminal.say(terminal.doubtful(fault.title()) + ": " + fault.why());
            terminal.say("  " + fault.next());
        }
    }

    private void print(CertificatesJson.OfNames set) {
        terminal.say(terminal.strong(String.join(", ", set.names())));
        set.certificate()
                .ifPresentOrElse(
                        one -> terminal.say("  " + validity(one.valid(), one.notAfter()) + ", "
                                + (one.origin().equals("ordered") ? "requested" : one.origin()) + " by " + one.by()),
                        () -> terminal.say(
                                "  " + (set.skipped() ? "no certificate" : terminal.bad("no certificate yet"))));
        if (!set.heldBy().isEmpty()) {
            String missing = set.missingAt().isEmpty()
                    ? ""
                    : "; " + terminal.bad("missing at " + String.join(", ", set.missingAt()));
            terminal.say("  stored on " + String.join(", ", set.heldBy()) + missing);
        }
        set.state().ifPresent(state -> terminal.say("  " + state));
        set.due().ifPresent(due -> terminal.say("  next request at " + seconds(due)));
        set.failure().ifPresent(last -> {
            terminal.say("  " + terminal.bad("the certificate request" + " by " + last.node() + " failed") + " at "
                    + seconds(last.at())
                    + ": " + last.reason());
            terminal.say("  " + last.remedy());
        });
    }

    private String validity(boolean valid, Instant notAfter) {
        Duration left = Duration.between(now, notAfter);
        if (!valid) {
            return terminal.bad(
                    left.isNegative() ? "expired at " + seconds(notAfter) : "not valid yet by this node's clock");
        }
        return "valid until " + seconds(notAfter) + " ("
                + (left.toDays() >= 2 ? left.toDays() + " days" : left.toHours() + " h") + ")";
    }

    private static String hosts(List<String> hosts) {
        int more = hosts.size() - HOSTS_SHOWN;
        return more <= 0
                ? String.join(", ", hosts)
                : String.join(", ", hosts.subList(0, HOSTS_SHOWN)) + " and " + more + " more";
    }

    private static Instant seconds(Instant time) {
        return time.truncatedTo(ChronoUnit.SECONDS);
    }
}
