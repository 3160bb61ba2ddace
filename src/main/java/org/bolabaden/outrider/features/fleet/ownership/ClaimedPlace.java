package org.bolabaden.outrider.features.fleet.ownership;

import java.util.Locale;
import org.bolabaden.outrider.core.config.Service;
import org.bolabaden.outrider.support.observe.LowerCaseEnum;

/**
 * A port or a name that one application holds.
 *
 * @param host the host name; empty for a port
 * @param detail the port, or a hash of a route's rule, which may have a secret in it
 */
public record ClaimedPlace(Kind kind, String host, String detail) implements Comparable<ClaimedPlace> {

    /** The kinds of label that ask for a place. */
    public enum Kind implements LowerCaseEnum {
        /** The label {@code outrider.tcp}. */
        PORT,
        /** The label {@code outrider.http}. */
        SITE,
        /** An HTTP router of Traefik. */
        ROUTE,
        /** A router whose connections are passed through. */
        PASSED
    }

    public static ClaimedPlace port(int port) {
        return new ClaimedPlace(Kind.PORT, "", String.valueOf(port));
    }

    public static ClaimedPlace site(String host) {
        return new ClaimedPlace(Kind.SITE, host.toLowerCase(Locale.ROOT), "");
    }

    public static ClaimedPlace route(String host, String rule) {
        return new ClaimedPlace(Kind.ROUTE, host, Integer.toHexString(rule.hashCode()));
    }

    public static ClaimedPlace passthrough(String host, int port) {
        return new ClaimedPlace(Kind.PASSED, host, String.valueOf(port));
    }

    /** Returns the place of a service that containers' labels have made. */
    public static ClaimedPlace of(Service service) {
        return service.route()
                .map(route -> route(route.host().text(), route.rule()))
                .orElseGet(() -> service.port().isPresent()
                        ? port(service.port().getAsInt())
                        : site(service.name().value()));
    }

    public boolean isPort() {
        return kind == Kind.PORT;
    }

    /** Returns true if Docker tells of the claims to this place, and false if Traefik does. */
    public boolean isByOwnLabel() {
        return kind == Kind.PORT || kind == Kind.SITE;
    }

    @Override
    public int compareTo(ClaimedPlace other) {
        int order = kind == other.kind ? host.compareTo(other.host) : kind.compareTo(other.kind);
        return order == 0 ? detail.compareTo(other.detail) : order;
    }

    @Override
    public String toString() {
        return isPort() ? "port " + detail : host;
    }
}
