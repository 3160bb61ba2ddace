package org.bolabaden.outrider.features.fleet.discovery.passthrough;

import java.util.List;
import java.util.regex.Pattern;
import org.bolabaden.outrider.features.fleet.traefik.model.Protocol;
import org.bolabaden.outrider.features.fleet.traefik.model.Router;
import org.bolabaden.outrider.features.fleet.traefik.model.Rule;

/**
 * The requests for a host that its owner answers with 421 if they come over the connection of another name. Pure.
 *
 * <p>An older Traefik compares the connection's TLS options with the host's, and so refuses all of them. A newer one
 * compares them with those of the router that takes the request, so that a catch-all gets the requests which the host's
 * own routers leave.
 *
 * @param condition what a router's rule asks besides the host; empty if it asks nothing else
 * @param priority that router's
 */
public record MisdirectedRequestMatcher(String condition, int priority) {
    /** All requests, whichever router takes them. */
    static final List<MisdirectedRequestMatcher> WHOLE_HOST =
            List.of(new MisdirectedRequestMatcher("", Integer.MAX_VALUE));

    private static final Pattern PLAIN = Pattern.compile("[\\p{L}\\p{M}\\p{N}`()&|! ./:_~-]{1,1000}");
    private static final int MAX = 20;

    /**
     * Returns the paths of a host's routers. If the default TLS options ask for the certificate, they protect every
     * request.
     */
    static List<MisdirectedRequestMatcher> of(List<Router> routers, String host) {
        return routers.stream()
                        .allMatch(router -> router.hasOwnTlsOptions()
                                && PassthroughEntryPoint.hosts(router).contains(host))
                ? orWholeHost(routers.stream()
                        .map(router -> new MisdirectedRequestMatcher(
                                TcpRuleExtraMatchers.of(List.of(router), host), router.priority()))
                        .toList())
                : WHOLE_HOST;
    }

    /** Returns those paths if every node's Traefik can be given them, and else the whole host. */
    static List<MisdirectedRequestMatcher> orWholeHost(List<MisdirectedRequestMatcher> all) {
        return !all.isEmpty() && all.size() <= MAX && all.stream().allMatch(MisdirectedRequestMatcher::isPart)
                ? all
                : WHOLE_HOST;
    }

    private boolean isPart() {
        return !WHOLE_HOST.contains(this)
                && (condition.isEmpty()
                        || (PLAIN.matcher(condition).matches()
                                && Rule.fault(condition, Protocol.HTTP).isEmpty()
                                && Rule.asWritten(condition)
                                        .matchers()
                                        .allMatch(matcher -> matcher.name().startsWith("path"))));
    }
}
