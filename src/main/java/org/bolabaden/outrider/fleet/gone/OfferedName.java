package org.bolabaden.outrider.fleet.gone;

import java.util.Locale;
import org.bolabaden.outrider.config.registry.Section;
import org.bolabaden.outrider.fleet.discovery.offers.OfferedRoute;
import org.bolabaden.outrider.fleet.discovery.passthrough.NameClaim;
import org.bolabaden.outrider.fleet.discovery.passthrough.SniName;
import org.bolabaden.outrider.fleet.docker.PublishedService;
import org.bolabaden.outrider.fleet.traefik.model.LabelAdapter;
import org.bolabaden.outrider.support.observe.Worded;

/**
 * What one container offers to the fleet, by any kind of label.
 *
 * @param host a host name, or the name of a container with {@code outrider.tcp}
 * @param port the port of a passed name or of {@code outrider.tcp}; else 0
 * @param asker the router with its provider, or the {@link PublishedService#key} of a label of Outrider's
 */
public record OfferedName(Kind kind, String host, int port, String asker) {

    /** The kinds of label. */
    public enum Kind implements Worded {
        ROUTE,
        PASSED,
        OWN_LABEL
    }

    public static OfferedName of(OfferedRoute route) {
        return new OfferedName(Kind.ROUTE, route.host().text(), 0, route.router());
    }

    public static OfferedName of(NameClaim claim) {
        return new OfferedName(Kind.PASSED, claim.name().host(), claim.name().port(), claim.router());
    }

    public static OfferedName of(PublishedService container) {
        String host =
                container.section() == Section.HTTP ? container.name().toLowerCase(Locale.ROOT) : container.name();
        return new OfferedName(Kind.OWN_LABEL, host, container.port(), container.key());
    }

    /** Returns the text that tells this name from the others of its node. A passed name is one, whichever routers it has. */
    public String id() {
        return switch (kind) {
            case ROUTE -> host + " " + asker;
            case PASSED -> sniName().toString();
            case OWN_LABEL -> asker;
        };
    }

    SniName sniName() {
        return new SniName(host, port);
    }

    /** Returns false for a container with {@code outrider.tcp}, which has a port and no host name. */
    public boolean hasHost() {
        return kind != Kind.OWN_LABEL || port == 0;
    }

    /** Returns true if a container's label asks for the name, and not a file of Traefik. */
    public boolean isOfDocker() {
        return kind == Kind.OWN_LABEL || asker.endsWith("@" + LabelAdapter.PROVIDER);
    }
}
