package org.bolabaden.outrider.oracle;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.bolabaden.outrider.endtoend.rig.ClientResponse;
import org.bolabaden.outrider.endtoend.rig.Fleet;

/**
 * What is compared of a response.
 *
 * @param status Traefik's 404 and the 418 of its service noop both say that no router took the request, and are 404
 *     here
 * @param details where a redirect leads, and what the application was told
 */
record Outcome(int status, Map<String, String> details) {
    private static final List<String> ROUTE =
            List.of("container", "method", "path", "host", "remote-user", "x-forwarded-prefix");
    private static final List<String> CLIENT =
            List.of("x-forwarded-for", "x-real-ip", "x-forwarded-proto", "x-forwarded-host");

    /** The headers with odd names or values begin so. */
    private static final Pattern NOTE = Pattern.compile("(?m)^(x.note[^=\n]*)=([^\n]*)");

    static Outcome of(ClientResponse response) {
        Map<String, String> details = new TreeMap<>();
        if (response.reachedContainer()) {
            Stream.concat(ROUTE.stream(), CLIENT.stream()).forEach(name -> details.put(name, response.seen(name)));
            NOTE.matcher(response.body())
                    .results()
                    .forEach(note -> details.put(note.group(1), "'" + note.group(2) + "'"));
            // Without passHostHeader it is the container's own address, which each host chooses.
            details.put("host", response.seen("host").replaceFirst("^172\\.18\\..*", "its own address"));
        }
        details.put("location", asPassedOn(response.headers().getOrDefault("location", "")));
        details.values().removeIf(String::isEmpty);
        return new Outcome(response.status() == 418 ? 404 : response.status(), details);
    }

    /**
     * Traefik builds a redirect from the request as it came, but passes a request on with {@code &} for a semicolon in
     * the query, and with a {@code #} in the path encoded. So the owner's redirect has that spelling, as every
     * application gets it.
     */
    private static String asPassedOn(String location) {
        String[] parts = location.split("\\?", 2);
        return parts[0].replace("#", "%23") + (parts.length == 1 ? "" : "?" + parts[1].replace(';', '&'));
    }

    /** Whether a container or Traefik's API did what was asked. */
    boolean isServed() {
        return status / 100 == 2;
    }

    /** The same without what the application was told about the client. */
    Outcome withoutClient() {
        Map<String, String> rest = new TreeMap<>(details);
        CLIENT.forEach(rest::remove);
        return new Outcome(status, rest);
    }

    /** The same with that X-Real-Ip, unless the application got one. */
    Outcome withRealIp(String address) {
        Map<String, String> all = new TreeMap<>(details);
        all.putIfAbsent("x-real-ip", address);
        return new Outcome(status, all);
    }

    String container() {
        return details.getOrDefault("container", "");
    }

    boolean showsAStranger() {
        return !client().isEmpty() && !showsAPrivateUser();
    }

    boolean showsAPrivateUser() {
        return client().matches("(10|127|192\\.168|172\\.18)\\..*");
    }

    /**
     * The client of an application that trusts the nodes: the last other address in X-Forwarded-For, or else a node's.
     */
    private String client() {
        List<String> addresses =
                List.of(details.getOrDefault("x-forwarded-for", "").split(", *"));
        return addresses.reversed().stream()
                .filter(address -> !List.of(Fleet.NODE_ADDRESSES.split(", ")).contains(address))
                .findFirst()
                .orElse(addresses.getLast());
    }

    @Override
    public String toString() {
        return status + (details.isEmpty() ? "" : " " + details);
    }
}
