package org.bolabaden.outrider.support.events;

import java.util.List;
import java.util.Set;
import org.bolabaden.outrider.support.observe.PrintableText;

/**
 * Why one step fails for the clients of a name. Names with equal faults make one cause, so the texts name no host
 * unless they must.
 *
 * @param kind one word that tells this fault from others of the step
 * @param title what the names have, such as {@code no router in Traefik}
 * @param why the evidence, in the words of the program that refused if there is one
 * @param next the remedy, in whole sentences
 * @param outage false where clients may be served all the same, as behind a CDN that accepts any certificate
 */
public record RequestPathStepFault(
        RequestPathStep step,
        String kind,
        String title,
        String why,
        String next,
        boolean outage,
        Set<Cause.Mark> marks) {

    /** The kind of fault that ends by itself: the name's certificate is being ordered. */
    public static final String AWAITED = "order_awaited";

    /** The kind of fault of a name that had an address in DNS, and has none now. */
    public static final String LOST_ADDRESS = "lost_address";

    private static final int MAX_TEXT = 600;

    /** Makes each text one printable line, since it may quote a label, another program or a peer. */
    public RequestPathStepFault {
        kind = PrintableText.line(kind, MAX_TEXT);
        title = PrintableText.line(title, MAX_TEXT);
        why = PrintableText.line(why, MAX_TEXT);
        next = PrintableText.line(next, MAX_TEXT);
    }

    public RequestPathStepFault(
            RequestPathStep step, String kind, String title, String why, String next, boolean outage) {
        this(step, kind, title, why, next, outage, Set.of());
    }

    /** Returns the title as a sentence about these hosts. */
    public String titleFor(List<String> hosts) {
        return hosts.size() == 1 ? hosts.getFirst() + " has " + title : hosts.size() + " names have " + title;
    }
}
