package org.bolabaden.outrider.registry;

import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A node whose Traefik has a service by containers' labels, as a backend: reached and checked through that Traefik, by the
 * host name that visitors ask for.
 */
public final class EdgeBackend {
    // What Traefik says where the application behind it cannot be reached; all else is the application, or its login.
    private static final StatusRanges ANSWERED = StatusRanges.parse("100-501,505-599");
    // A login answers before the application does.
    private static final StatusRanges HEALTHY_OR_LOGIN = StatusRanges.parse("200-399,401");

    // A front page is no health path: a PHP application on a small machine takes seconds for it.
    private static final Duration SLOWEST_PAGE = Duration.ofSeconds(10);

    private EdgeBackend() {}

    /**
     * What the node's Traefik is asked for.
     *
     * @param host the name that visitors ask for
     * @param path one that the service takes; empty: its rule asks for more than a check can offer, such as an address
     * @param terms what the service asks of requests that come from other nodes
     * @param login whether an answer may come from a login
     * @param check what services.yaml asks of it; empty: nothing
     * @param detour whether the Traefik that is asked is a third node's, which has to pass the request on to the owner
     */
    public record Asked(
            ServiceName service,
            String host,
            Optional<String> path,
            AddressTerms terms,
            boolean login,
            Optional<Check.Http> check,
            boolean detour) {

        private Map<String, String> headers() {
            Map<String, String> headers = new LinkedHashMap<>();
            headers.put(Hops.HEADER, detour ? Hops.FIRST : Hops.LAST);
            headers.put(Hops.FOR, host);
            if (terms.matter()) {
                headers.put(Hops.LIST, terms.forwarded() ? Hops.OF_NODE : terms.ticket());
            }
            return headers;
        }
    }

    /**
     * One node.
     *
     * @param local whether it is this one
     * @param edge where its Traefik takes visitors: {@code https://10.8.0.1:443}, or {@code http} for a route without TLS
     * @param ca a PEM file with the authorities of the nodes' certificates; empty: those of the system
     * @param schedule when it is checked
     */
    public static Backend of(
            Asked asked, NodeName node, boolean local, URI edge, Optional<Path> ca, Check.Schedule schedule) {
        Endpoint endpoint = Endpoint.of(edge);
        Check.Schedule patient = schedule.patient(SLOWEST_PAGE);
        return new Backend(
                new BackendId(asked.service(), endpoint),
                node,
                endpoint,
                local,
                Weight.DEFAULT,
                Optional.of(edge),
                new UpstreamTls(ca, Optional.of(asked.host())),
                asked.path().isPresent() || asked.check().isPresent()
                        ? check(asked, patient)
                        : connection(edge, patient));
    }

    /**
     * The same with a written check, and the container itself is asked too: a login before it answers for a dead one.
     *
     * @param at where it listens
     */
    public static Backend asking(Backend edge, Endpoint at) {
        Check.Schedule schedule = edge.check().schedule();
        Check itself = new Check.Tcp(
                new Check.Common(schedule, Optional.of(at.host()), Optional.of(at.port())),
                Optional.empty(),
                Optional.empty(),
                Optional.empty());
        return edge.with(
                new Check.Several(new Check.Common(schedule), Check.Several.Mode.ALL, List.of(edge.check(), itself)));
    }

    /** A request would miss the route and find the container absent. So only the way to its node is checked. */
    private static Check connection(URI edge, Check.Schedule schedule) {
        return "https".equals(edge.getScheme())
                ? new Check.Tls(new Check.Common(schedule), Duration.ZERO, Optional.empty())
                : new Check.Tcp(schedule);
    }

    private static Check check(Asked asked, Check.Schedule schedule) {
        // A written check that expects nothing of the answer only sets the schedule.
        Optional<Check.Http> own =
                asked.check().filter(check -> !check.expect().status().equals(StatusRanges.ANY_ANSWER));
        Map<String, String> headers =
                new LinkedHashMap<>(own.map(check -> check.request().headers()).orElse(Map.of()));
        headers.putAll(asked.headers());
        return new Check.Http(
                new Check.Common(asked.check().map(Check::schedule).orElse(schedule)),
                new Check.Http.Request(
                        own.map(check -> check.request().method()).orElse("GET"),
                        own.map(check -> check.request().path()).or(asked::path).orElse("/"),
                        Optional.of(asked.host()),
                        headers,
                        own.map(check -> check.request().followRedirects()).orElse(false)),
                own.map(Check.Http::expect)
                        .map(expected -> asked.login() ? orLogin(expected) : expected)
                        .orElse(Check.Http.Expectation.of(ANSWERED, Optional.empty())),
                Optional.empty(),
                HttpVersion.HTTP_1_1);
    }

    private static Check.Http.Expectation orLogin(Check.Http.Expectation expected) {
        return expected.equals(Check.Http.Expectation.of(StatusRanges.DEFAULT, Optional.empty()))
                ? Check.Http.Expectation.of(HEALTHY_OR_LOGIN, Optional.empty())
                : expected;
    }
}
