package org.bolabaden.outrider.oracle;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.bolabaden.outrider.fleet.Answer;

/**
 * What is compared of an answer.
 *
 * @param status Traefik's 404 and the 418 of its service noop both say that no router took the request, and are 404 here
 * @param details where a redirect leads, and what the application was told
 */
record Outcome(int status, Map<String, String> details) {
    private static final List<String> ROUTE =
            List.of("container", "method", "path", "host", "remote-user", "x-forwarded-prefix");
    private static final List<String> CLIENT =
            List.of("x-forwarded-for", "x-real-ip", "x-forwarded-proto", "x-forwarded-host");

    static Outcome of(Answer answer) {
        Map<String, String> details = new TreeMap<>();
        if (answer.reachedContainer()) {
            Stream.concat(ROUTE.stream(), CLIENT.stream()).forEach(name -> details.put(name, answer.seen(name)));
            // Without passHostHeader it is the container's own address, which each host chooses.
            details.put("host", answer.seen("host").replaceFirst("^172\\.18\\..*", "its own address"));
        }
        details.put("location", answer.headers().getOrDefault("location", ""));
        details.values().removeIf(String::isEmpty);
        return new Outcome(answer.status() == 418 ? 404 : answer.status(), details);
    }

    /** Whether a container or Traefik's API did what was asked. */
    boolean isServed() {
        return status / 100 == 2;
    }

    @Override
    public String toString() {
        return status + (details.isEmpty() ? "" : " " + details);
    }
}
