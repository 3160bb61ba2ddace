package org.bolabaden.outrider.fleet.docker;

import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.config.registry.DiscoveryRules;
import org.bolabaden.outrider.config.registry.Registry;
import org.bolabaden.outrider.support.names.HostName;

/**
 * The hosts and routers that Outrider's own labels keep from being shared. Traefik drops a stopped container's router
 * later than Docker reports the stop. So each name is withheld a little longer, or it would be offered to the other
 * nodes in that moment. Not thread-safe.
 */
final class Withheld {
    private static final Duration AFTER_THE_STOP = Duration.ofSeconds(10);

    private final Map<String, Instant> stopped = new HashMap<>();
    private Set<String> running = Set.of();

    /**
     * Records the host and router names that running containers' labels keep from being shared with other nodes.
     * Returns them sorted, together with those of containers that have just stopped.
     */
    List<String> with(Set<String> now, Instant at) {
        running.forEach(name -> stopped.put(name, at));
        running = now;
        stopped.values().removeIf(since -> since.plus(AFTER_THE_STOP).isBefore(at));
        return Stream.concat(now.stream(), stopped.keySet().stream())
                .distinct()
                .sorted()
                .toList();
    }

    /** Returns the registry with these hosts and routers excluded from sharing. */
    static Registry from(Registry files, List<String> names) {
        DiscoveryRules rules = files.discovery();
        Stream<String> hosts = names.stream().filter(HostName::isValid).map(host -> "!" + host);
        return new Registry(
                files.version(),
                files.nodes(),
                files.services(),
                files.allowShrink(),
                new DiscoveryRules(
                        Stream.concat(rules.names().stream(), hosts).toList(),
                        rules.harmless(),
                        rules.schedule(),
                        rules.hosts(),
                        names.stream().filter(name -> name.indexOf('@') >= 0).collect(Collectors.toSet())),
                files.forwarding());
    }
}
