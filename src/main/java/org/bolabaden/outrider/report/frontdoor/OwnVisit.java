package org.bolabaden.outrider.report.frontdoor;

import java.util.List;
import java.util.stream.Stream;
import org.bolabaden.outrider.support.names.Endpoint;
import org.bolabaden.outrider.support.observe.Worded;

/**
 * A request that this node sends through its own proxy, as a visitor would.
 *
 * @param host empty for TCP, like the path
 * @param awake the ports of which one must be open first, because the request could wake the application; empty if it cannot
 */
record OwnVisit(Endpoint address, Scheme scheme, String host, String path, List<Endpoint> awake) {

    enum Scheme implements Worded {
        HTTP,
        HTTPS,
        TCP
    }

    static OwnVisit request(Endpoint address, boolean tls, String host, String path) {
        return new OwnVisit(address, tls ? Scheme.HTTPS : Scheme.HTTP, host, path, List.of());
    }

    static OwnVisit connection(Endpoint address) {
        return new OwnVisit(address, Scheme.TCP, "", "", List.of());
    }

    OwnVisit ifOpen(List<Endpoint> ports) {
        return new OwnVisit(address, scheme, host, path, ports);
    }

    /** Returns true if a redirect to that location asks for this request again. */
    boolean isAt(String location) {
        String origin = scheme.word() + "://" + host;
        return Stream.of("", "//" + host, origin, origin + (scheme == Scheme.HTTPS ? ":443" : ":80"))
                .anyMatch(start -> location.equals(start + path)
                        || (path.equals("/") && !start.isEmpty() && location.equals(start)));
    }

    /** Returns the shell command that repeats this HTTP request and prints the answer. */
    String curl() {
        return "curl -gik --noproxy '*' --connect-to " + quoted("::" + address) + " " + quoted(url());
    }

    private static String quoted(String word) {
        return "'" + word.replace("'", "'\\''") + "'";
    }

    /** Leaves the query out, since that of a check may hold a key. */
    private String url() {
        return scheme.word() + "://" + host + path.replaceFirst("[?].*", "");
    }

    @Override
    public String toString() {
        return scheme == Scheme.TCP ? "a connection to " + address : "GET " + url() + " at " + address;
    }
}
