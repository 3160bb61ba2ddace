package org.bolabaden.outrider.features.frontdoor.checks;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.bolabaden.outrider.support.names.Endpoint;
import org.bolabaden.outrider.support.observe.LowerCaseEnum;
import org.bolabaden.outrider.support.process.ShellWords;

/**
 * A request that this node sends through its own proxy as a client would, or straight to a container.
 *
 * @param host empty for TCP, like the path
 * @param headers what it sends beside the usual ones
 */
record FrontDoorProbe(
        Endpoint address, Scheme scheme, String host, String path, Map<String, String> headers, Terms terms) {
    /**
     * When a request is sent, and how far it goes.
     *
     * @param direct whether it goes round the proxy
     * @param awake the ports of which one must be open first, because the request could wake the application; empty if
     *     it cannot
     * @param authServers the auth servers of which one must refuse connections or hang first; empty if the request does
     *     not wait for that
     * @param scope the rule for the paths to which it follows a redirect; empty if it follows none
     */
    record Terms(boolean direct, List<Endpoint> awake, List<Endpoint> authServers, Optional<String> scope) {
        static final Terms PLAIN = new Terms(false, List.of(), List.of(), Optional.empty());
    }

    /** The scope of a request whose application has the whole host. */
    static final String ANY_PATH = "PathPrefix(`/`)";

    private static final String PROTOCOL = "X-Forwarded-Proto";

    enum Scheme implements LowerCaseEnum {
        HTTP,
        HTTPS,
        TCP
    }

    static FrontDoorProbe request(Endpoint address, boolean tls, String host, String path) {
        return new FrontDoorProbe(address, tls ? Scheme.HTTPS : Scheme.HTTP, host, path, Map.of(), Terms.PLAIN);
    }

    static FrontDoorProbe connection(Endpoint address) {
        return new FrontDoorProbe(address, Scheme.TCP, "", "", Map.of(), Terms.PLAIN);
    }

    FrontDoorProbe ifOpen(List<Endpoint> ports) {
        return with(new Terms(terms.direct, ports, terms.authServers, terms.scope));
    }

    FrontDoorProbe ifOneIsDead(List<Endpoint> authServers) {
        return with(new Terms(terms.direct, terms.awake, authServers, terms.scope));
    }

    FrontDoorProbe following(Optional<String> scope) {
        return with(new Terms(terms.direct, terms.awake, terms.authServers, scope));
    }

    /** Returns this request as the proxy would hand it to the application. */
    FrontDoorProbe direct(boolean clientsUseTls) {
        return new FrontDoorProbe(
                address,
                scheme,
                host,
                path,
                Map.of("X-Forwarded-Host", host, PROTOCOL, clientsUseTls ? "https" : "http"),
                new Terms(true, List.of(), List.of(), terms.scope));
    }

    private FrontDoorProbe with(Terms others) {
        return new FrontDoorProbe(address, scheme, host, path, headers, others);
    }

    FrontDoorProbe at(String otherPath) {
        return new FrontDoorProbe(address, scheme, host, otherPath, headers, terms);
    }

    FrontDoorProbe withHeader(String name, String value) {
        Map<String, String> all = new HashMap<>(headers);
        all.put(name, value);
        return new FrontDoorProbe(address, scheme, host, path, all, terms);
    }

    boolean isDirect() {
        return terms.direct;
    }

    /** Returns the scheme that the application takes its client to use. */
    String clientsScheme() {
        return headers.getOrDefault(PROTOCOL, scheme.word());
    }

    /** Returns true if a redirect to that location asks for this request again. */
    boolean isAt(String location) {
        String origin = clientsScheme() + "://" + host;
        return Stream.of("", "//" + host, origin, origin + (clientsScheme().equals("https") ? ":443" : ":80"))
                .anyMatch(start -> location.equals(start + path)
                        || (path.equals("/") && !start.isEmpty() && location.equals(start)));
    }

    /** Returns the shell command that repeats this HTTP request and prints the response. */
    String curl() {
        return "curl -gik --noproxy '*' --connect-to " + ShellWords.quoted("::" + address) + " "
                + ShellWords.quoted(url());
    }

    /** Leaves the query out, since that of a check may hold a key. */
    private String url() {
        int query = path.indexOf('?');
        return scheme.word() + "://" + host + (query < 0 ? path : path.substring(0, query));
    }

    @Override
    public String toString() {
        return scheme == Scheme.TCP ? "a connection to " + address : "GET " + url() + " at " + address;
    }
}
