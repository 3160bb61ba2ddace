package org.bolabaden.outrider.features.outputs.traefik;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.ConnectException;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSocketFactory;
import org.bolabaden.outrider.core.config.Backend;
import org.bolabaden.outrider.core.config.Configuration;
import org.bolabaden.outrider.core.config.Registry;
import org.bolabaden.outrider.core.config.Service;
import org.bolabaden.outrider.core.config.settings.NodeSettings;
import org.bolabaden.outrider.core.config.settings.ProxyKind;
import org.bolabaden.outrider.features.fleet.peers.ProtectedSites;
import org.bolabaden.outrider.features.fleet.traefik.TraefikPoller;
import org.bolabaden.outrider.features.fleet.traefik.model.FileConfigParser;
import org.bolabaden.outrider.features.fleet.traefik.model.RuleHostCoverage;
import org.bolabaden.outrider.features.fleet.traefik.model.TraefikConfig;
import org.bolabaden.outrider.support.http.BlockingHttpClient;
import org.bolabaden.outrider.support.names.Endpoint;
import org.bolabaden.outrider.support.observe.MemoizedResult;
import org.bolabaden.outrider.support.observe.Version;
import org.bolabaden.outrider.support.time.Deadline;
import org.bolabaden.outrider.support.tls.TrustAllManager;

/**
 * Finds the logins of labels while Traefik's API is unread. It asks this machine's Traefik for the front page of each
 * listed site that runs here. A refusal is a label's if it comes neither from the application, nor from the entry point,
 * nor from one of Outrider's routers. Not thread-safe.
 */
final class LoginProbe {
    // The first probes come soon, since a Traefik that starts loads its labels some seconds after its files.
    private static final Duration FIRST_INTERVAL = Duration.ofSeconds(2);
    private static final Duration MAX_INTERVAL = Duration.ofSeconds(30);
    private static final Duration TIMEOUT = Duration.ofSeconds(2);
    // The poller's other work waits for a round, so the remaining sites are left to the next one.
    private static final Duration MAX_ROUND = Duration.ofSeconds(2);
    private static final String UNKNOWN_HOST = "unknown.outrider.invalid";
    private static final String ADMITTED = "";
    private static final int HTTP = 80;

    private final Map<String, Due> due = new HashMap<>();
    private final MemoizedResult<UserTraefikConfiguration> rendered = new MemoizedResult<>();
    private final BlockingHttpClient client = new BlockingHttpClient(LoginProbe::anyCertificate, 0);

    private record Due(Deadline at, Duration interval) {
        static Due now() {
            return new Due(Deadline.now(), FIRST_INTERVAL);
        }

        Due next() {
            return new Due(Deadline.after(interval), Collections.min(List.of(interval.multipliedBy(2), MAX_INTERVAL)));
        }
    }

    /**
     * Probes the hosts that are due, and returns a router for each login that it has found.
     *
     * @param skipped the sites that are known to be protected
     */
    List<UserDefinedRouter> round(Configuration configured, ProtectedSites skipped) {
        Map<String, Backend> hosts = hosts(configured.registry(), skipped);
        due.keySet().retainAll(hosts.keySet());

        List<Map.Entry<String, Backend>> waiting = hosts.entrySet().stream()
                .filter(host ->
                        due.computeIfAbsent(host.getKey(), _ -> Due.now()).at().hasPassed())
                .toList();
        if (waiting.isEmpty()) {
            return List.of();
        }
        Deadline end = Deadline.after(MAX_ROUND);
        List<Endpoint> listening = new ArrayList<>(TraefikPoller.usualEntryPoints(configured));
        return waiting.stream()
                .takeWhile(_ -> !end.hasPassed())
                .filter(host -> isRefused(configured, listening, host.getKey(), host.getValue()))
                .map(host -> UserDefinedRouter.probed(host.getKey()))
                .toList();
    }

    /** Returns the sites that would be served round a label's login. */
    static Stream<Service> mayHaveALogin(Registry registry) {
        return registry.services().values().stream()
                .filter(service -> service.isListedSite() && !service.isDeclaredOpen() && !service.hasAuthentication());
    }

    private static Map<String, Backend> hosts(Registry registry, ProtectedSites skipped) {
        Map<String, Backend> hosts = new TreeMap<>();
        mayHaveALogin(registry)
                .filter(service ->
                        !skipped.byService().containsKey(service.name().value()))
                .forEach(service -> service.backends().stream()
                        .filter(backend -> backend.local() && backend.url().isEmpty())
                        .forEach(backend -> service.hosts().stream()
                                .filter(host -> !host.isWild()
                                        && service.site().changes().redirects().isEmpty())
                                .forEach(host -> hosts.putIfAbsent(host.text(), backend))));
        return hosts;
    }

    /** A host stays due while no entry point listens, so that a Traefik that starts later is asked at the next poll. */
    private boolean isRefused(Configuration configured, List<Endpoint> listening, String host, Backend backend) {
        Due next = due.getOrDefault(host, Due.now()).next();
        for (Endpoint at : List.copyOf(listening)) {
            boolean tls = at.port() != HTTP
                    && "https".equals(TraefikPoller.edge(configured).getScheme());
            try {
                String refusal = refusal(at, tls, host, Map.of());
                due.put(host, next);
                if (!refusal.equals(ADMITTED)
                        && !mayBeOurs(configured.settings(), host)
                        && isOfARouter(refusal, at, tls, host, backend)) {
                    return true;
                }
            } catch (ConnectException closed) {
                listening.remove(at);
            } catch (IOException | IllegalArgumentException inconclusive) {
                due.put(host, next);
            }
        }
        return false;
    }

    private boolean isOfARouter(String refusal, Endpoint at, boolean tls, String host, Backend backend) {
        Map<String, String> forwarded = Map.of(
                "X-Forwarded-For", at.host(), "X-Forwarded-Host", host, "X-Forwarded-Proto", tls ? "https" : "http");
        try {
            return !refusal.equals(refusal(backend.address(), backend.tls(), host, forwarded))
                    && isOpenToUnknownHosts(refusal, at, tls)
                    && refusal.equals(refusal(at, tls, host, Map.of()));
        } catch (IOException inconclusive) {
            return false;
        }
    }

    private boolean isOpenToUnknownHosts(String refusal, Endpoint at, boolean tls) throws IOException {
        try {
            return !refusal.equals(refusal(at, tls, UNKNOWN_HOST, Map.of()));
        } catch (SSLException strictSni) {
            return true;
        }
    }

    /** Returns how the server refuses a request, in words that are equal for equal refusals. */
    private String refusal(Endpoint at, boolean tls, String host, Map<String, String> more) throws IOException {
        Map<String, String> headers = new HashMap<>(more);
        headers.put("User-Agent", Version.userAgent());
        BlockingHttpClient.Response response = client.headAt(
                at, URI.create((tls ? "https://" : "http://") + host + "/"), headers, Deadline.after(TIMEOUT));
        UnaryOperator<String> header =
                name -> String.join("", response.headers().getOrDefault(name, List.of()));
        return switch (response.status()) {
            // The realm comes first, and a nonce may follow it.
            case 401, 403 ->
                response.status() + header.apply("WWW-Authenticate").replaceFirst(",.*", "");
            // The address of a login page has a query, which says where to return.
            case 302, 303, 307 -> header.apply("Location").contains("?") ? "redirect" : ADMITTED;
            default -> ADMITTED;
        };
    }

    private boolean mayBeOurs(NodeSettings settings, String host) {
        List<String> texts = settings.templates().stream()
                .filter(template -> ProxyKind.of(template) == ProxyKind.TRAEFIK)
                .map(template -> CatchAllShadowingExplainer.text(template.output()))
                .toList();
        UserTraefikConfiguration ours = rendered.of(
                List.of(texts, settings),
                () -> UserTraefikConfiguration.of(
                        texts.stream()
                                .map(text -> FileConfigParser.read("output.yaml", text))
                                .reduce(TraefikConfig.EMPTY, TraefikConfig::with),
                        Optional.empty(),
                        settings.traefik(),
                        false));
        return ours.routers().stream()
                .anyMatch(router -> router.rule().reach(host) != RuleHostCoverage.NOTHING && ours.protects(router));
    }

    private static SSLSocketFactory anyCertificate() {
        try {
            return TrustAllManager.sockets();
        } catch (IOException withoutTls) {
            throw new UncheckedIOException(withoutTls);
        }
    }
}
