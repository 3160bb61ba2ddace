package org.bolabaden.outrider.core.config;

import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.bolabaden.outrider.core.config.checks.HealthCheckDefinition;
import org.bolabaden.outrider.core.config.checks.HttpStatusRanges;
import org.bolabaden.outrider.core.config.checks.HttpVersion;
import org.bolabaden.outrider.core.config.routes.ClientIpRequirements;
import org.bolabaden.outrider.core.config.routes.HopHeaders;
import org.bolabaden.outrider.core.config.routes.HopSecret;
import org.bolabaden.outrider.core.config.values.BackendId;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.core.config.values.ServiceName;
import org.bolabaden.outrider.core.config.values.Weight;
import org.bolabaden.outrider.support.names.Endpoint;

/**
 * Makes the backend for a node whose Traefik serves a service from container labels. The backend is reached and checked
 * through that Traefik, with the host name that clients use.
 */
public final class DiscoveredServiceBackendFactory {
    // The status codes that show that an application or its login has answered: all but 502 to 504, which Traefik sends
    // when it cannot reach the application.
    private static final HttpStatusRanges ANSWERED = HttpStatusRanges.parse("100-501,505-599");
    // A proxy for previews answers 502 or 503 for a name that it does not know. Its ports tell whether it is dead.
    private static final HttpStatusRanges IN_TIME = HttpStatusRanges.parse("100-503,505-599");

    // 401 passes too, because a login answers before the application does.
    private static final HttpStatusRanges HEALTHY_OR_LOGIN = HttpStatusRanges.parse("200-399,401");

    // The check may wait long, because it requests the front page: a PHP application on a small machine takes seconds
    // for it.
    private static final Duration SLOWEST_PAGE = Duration.ofSeconds(10);

    private DiscoveredServiceBackendFactory() {}

    /**
     * The request with which a node's Traefik is checked.
     *
     * @param host the host name that clients use
     * @param path a path that the service's rule matches; empty if the rule needs more than a check can offer, such as
     *     a client address
     * @param requirements how the route depends on the client's address, which decides the request's X-Outrider-List
     *     header
     * @param login whether a login may answer in place of the application
     * @param madeUp whether the host is a name of a pattern that the application may not know
     * @param check the check that services.yaml sets for the host; empty if there is none
     * @param detour whether the request goes to a third node's Traefik, which must forward it to the owner
     * @param secret this node's secret
     */
    public record ProbeRequest(
            ServiceName service,
            String host,
            Optional<String> path,
            ClientIpRequirements requirements,
            boolean login,
            boolean madeUp,
            Optional<HealthCheckDefinition.Http> check,
            boolean detour,
            Optional<HopSecret> secret) {

        private Map<String, String> headers() {
            Map<String, String> headers = new LinkedHashMap<>(HopHeaders.ofLastHop(host, requirements, secret));
            if (detour) {
                headers.put(HopHeaders.HEADER, HopHeaders.FIRST);
            }
            return headers;
        }
    }

    /**
     * Returns the backend for one node.
     *
     * @param local whether the node is this node
     * @param edge where the node's Traefik accepts clients: {@code https://10.8.0.1:443}, or {@code http} for a route
     *     without TLS
     * @param ca a PEM file with the CAs of the nodes' certificates; empty for the system's CAs
     * @param schedule the schedule of the backend's check
     */
    public static Backend of(
            ProbeRequest probe,
            NodeName node,
            boolean local,
            URI edge,
            Optional<Path> ca,
            HealthCheckDefinition.Schedule schedule) {
        Endpoint endpoint = Endpoint.of(edge);
        HealthCheckDefinition.Schedule withMaxWait = schedule.withMaxWait(SLOWEST_PAGE);
        return new Backend(
                new BackendId(probe.service(), endpoint),
                node,
                endpoint,
                local,
                Weight.DEFAULT,
                Optional.of(edge),
                new BackendTls(ca, Optional.of(probe.host())),
                probe.path().isPresent() || probe.check().isPresent()
                        ? check(probe, withMaxWait)
                        : connection(edge, withMaxWait));
    }

    /**
     * Adds a TCP check of the container itself to a backend with a configured check, because a login in front would
     * answer even for a dead container.
     *
     * @param at the address at which the container listens
     */
    public static Backend withContainerCheck(Backend edge, Endpoint at) {
        HealthCheckDefinition.Schedule schedule = edge.check().schedule();
        HealthCheckDefinition itself = new HealthCheckDefinition.Tcp(
                new HealthCheckDefinition.Common(schedule, Optional.of(at.host()), Optional.of(at.port())),
                Optional.empty(),
                Optional.empty(),
                Optional.empty());
        return edge.with(new HealthCheckDefinition.Several(
                new HealthCheckDefinition.Common(schedule),
                HealthCheckDefinition.Several.Mode.ALL,
                List.of(edge.check(), itself)));
    }

    /**
     * Returns a check that only opens a TLS or TCP connection to the node's Traefik. It is for routes whose rule no
     * check request can match, where an HTTP check would report the container as absent.
     */
    private static HealthCheckDefinition connection(URI edge, HealthCheckDefinition.Schedule schedule) {
        return "https".equals(edge.getScheme())
                ? new HealthCheckDefinition.Tls(
                        new HealthCheckDefinition.Common(schedule), Duration.ZERO, Optional.empty())
                : new HealthCheckDefinition.Tcp(schedule);
    }

    private static HealthCheckDefinition check(ProbeRequest probe, HealthCheckDefinition.Schedule schedule) {
        // If the check in services.yaml accepts any status, it only sets the schedule, and the default request is used.
        Optional<HealthCheckDefinition.Http> own =
                probe.check().filter(check -> !check.expect().status().equals(HttpStatusRanges.ANY_RESPONSE));
        Map<String, String> headers =
                new LinkedHashMap<>(own.map(check -> check.request().headers()).orElse(Map.of()));
        headers.putAll(probe.headers());
        return new HealthCheckDefinition.Http(
                new HealthCheckDefinition.Common(
                        probe.check().map(HealthCheckDefinition::schedule).orElse(schedule)),
                new HealthCheckDefinition.Http.Request(
                        own.map(check -> check.request().method()).orElse("GET"),
                        own.map(check -> check.request().path()).or(probe::path).orElse("/"),
                        Optional.of(probe.host()),
                        headers,
                        own.map(check -> check.request().followRedirects()).orElse(false)),
                own.map(HealthCheckDefinition.Http::expect)
                        .map(expected -> probe.login() ? orLogin(expected) : expected)
                        .orElse(HealthCheckDefinition.Http.Expectation.of(
                                probe.madeUp() ? IN_TIME : ANSWERED, Optional.empty())),
                Optional.empty(),
                HttpVersion.HTTP_1_1);
    }

    private static HealthCheckDefinition.Http.Expectation orLogin(HealthCheckDefinition.Http.Expectation expected) {
        return expected.equals(HealthCheckDefinition.Http.Expectation.of(HttpStatusRanges.DEFAULT, Optional.empty()))
                ? HealthCheckDefinition.Http.Expectation.of(HEALTHY_OR_LOGIN, Optional.empty())
                : expected;
    }
}
