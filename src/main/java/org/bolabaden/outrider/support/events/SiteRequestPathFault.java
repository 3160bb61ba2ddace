package org.bolabaden.outrider.support.events;

import java.util.Optional;
import org.bolabaden.outrider.support.observe.PrintableText;

/**
 * A fault on the request path to one name.
 *
 * @param host the host name; the name of the router or container that asks, if no host can be read from it
 * @param service the one service that the fault concerns; empty if it concerns whatever serves the host
 */
public record SiteRequestPathFault(String host, Optional<String> service, RequestPathStepFault fault) {

    private static final int MAX_NAME = 260;

    /** Makes the names printable, since they may come from a label or a peer. */
    public SiteRequestPathFault {
        host = PrintableText.line(host, MAX_NAME);
        service = service.map(name -> PrintableText.line(name, MAX_NAME));
    }

    /** Creates a fault that concerns whatever serves the host. */
    public SiteRequestPathFault(String host, RequestPathStepFault fault) {
        this(host, Optional.empty(), fault);
    }
}
