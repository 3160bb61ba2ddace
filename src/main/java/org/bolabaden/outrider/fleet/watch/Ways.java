package org.bolabaden.outrider.fleet.watch;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.config.registry.Backend;
import org.bolabaden.outrider.config.registry.BackendId;
import org.bolabaden.outrider.config.registry.Check;
import org.bolabaden.outrider.config.registry.Endpoint;
import org.bolabaden.outrider.config.registry.EscapedBytes;
import org.bolabaden.outrider.config.registry.ServiceName;
import org.bolabaden.outrider.config.registry.UpstreamTls;
import org.bolabaden.outrider.config.registry.Weight;
import org.bolabaden.outrider.fleet.discovery.WatchedBackend;
import org.bolabaden.outrider.fleet.discovery.ways.Knock;
import org.bolabaden.outrider.health.probe.FailureReason;
import org.bolabaden.outrider.health.probe.ProbeResult;

/**
 * Checks whether the Traefik at each edge answers, once for all names behind it. Not thread-safe.
 *
 * <p>The check is a TLS ClientHello that every server refuses with an alert. Unlike a connection alone, it shows that
 * Traefik is at work. Unlike a request, it is in no access log and costs no handshake.
 */
final class Ways {
    static final ServiceName SERVICE = new ServiceName("way.outrider.invalid");

    private final Map<Endpoint, Sign> signs = new HashMap<>();
    private Map<Endpoint, List<WatchedBackend>> names = Map.of();

    /** Sets the discovered backends to watch, and returns one check for each Traefik through which they are reached. */
    Stream<Backend> follow(List<WatchedBackend> all) {
        names = all.stream()
                .collect(Collectors.groupingBy(name -> name.backend().address()));
        signs.keySet().retainAll(names.keySet());
        return names.values().stream().map(behind -> check(behind.getFirst().backend()));
    }

    /**
     * Creates the check of a node's Traefik. Its TLS ClientHello names a host that this Traefik serves, since a user's
     * TCP router may take all other names.
     */
    private static Backend check(Backend first) {
        byte[] hello = Knock.hello(
                first.upstreamTls().serverName().orElse(first.address().host()));
        return unlisted(
                SERVICE,
                first.address(),
                first,
                new Check.Tcp(
                        new Check.Common(first.check().schedule().patient(Duration.ZERO)),
                        Optional.of(new EscapedBytes(new String(hello, StandardCharsets.ISO_8859_1))),
                        Optional.empty(),
                        Optional.empty()));
    }

    /**
     * Makes a backend that is not in the registry, so that the probe engine can check a further address on the node of
     * {@code beside}.
     */
    static Backend unlisted(ServiceName service, Endpoint place, Backend beside, Check check) {
        return new Backend(
                new BackendId(service, place),
                beside.node(),
                place,
                beside.local(),
                Weight.DEFAULT,
                Optional.empty(),
                new UpstreamTls(Optional.empty(), Optional.empty()),
                check);
    }

    Sign sign(Endpoint edge) {
        return signs.getOrDefault(edge, Sign.NONE);
    }

    List<WatchedBackend> names(Endpoint edge) {
        return names.getOrDefault(edge, List.of());
    }

    /**
     * Records the result of a check of a node's Traefik, and returns the discovered backends behind it to check now.
     * These are all of them after the second failure in a row and on recovery from that. After the first failure,
     * perhaps a lost packet, they are only those with a twin.
     */
    List<WatchedBackend> seen(Endpoint edge, ProbeResult result) {
        Sign before = sign(edge);
        Sign after = before.after(result);
        if (names.containsKey(edge)) {
            signs.put(edge, after);
        }
        if (after.failures() == 1) {
            return names(edge).stream().filter(WatchedBackend::twin).toList();
        }
        boolean back = after.passes() && before.failures() > 1;
        return after.failures() == 2 || back ? names(edge) : List.of();
    }

    /**
     * Returns the owner's report of a container if the owner's Traefik answers or the report says dead; otherwise it
     * advises a check request. If that Traefik hangs, the container counts as dead without a request, whose timeout
     * would look like a slow page.
     */
    Advice advice(Endpoint edge, Advice ofOwner) {
        Sign way = sign(edge);
        if (way.passes() || ofOwner instanceof Advice.Dead) {
            return ofOwner;
        }
        return way.proven() && way.failures() > 1 && way.failedBy(FailureReason.Kind.RESPONSE_TIMEOUT)
                ? new Advice.Dead(new FailureReason(FailureReason.Kind.RESPONSE_TIMEOUT))
                : Advice.ASK;
    }
}
