package org.bolabaden.outrider.fleet.docker;

import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.config.registry.Configuration;
import org.bolabaden.outrider.config.registry.DiscoveryRules;
import org.bolabaden.outrider.config.registry.Registry;
import org.bolabaden.outrider.support.names.HostName;

/**
 * The hosts and routers that Outrider's own labels keep from being shared. Traefik drops a stopped container's router later than Docker
 * reports the stop. So each name is withheld a little longer, or it would be offered to the other nodes in that moment. Immutable and pure.
 *
 * @param running the names of the running containers
 * @param stopped the names of those that have just stopped, each with the time
 */
public record Withheld(Set<String> running, Map<String, Instant> stopped) {

    /** The state in which nothing is withheld. */
    public static final Withheld NONE = new Withheld(Set.of(), Map.of());

    private static final Duration AFTER_THE_STOP = Duration.ofSeconds(10);

    /** Takes the names that the running containers' labels keep from being shared now. */
    public Withheld after(Set<String> present, Instant now) {
        Map<String, Instant> lately = new HashMap<>(stopped);
        running.forEach(name -> lately.put(name, now));
        lately.keySet().removeAll(present);
        lately.values().removeIf(since -> since.plus(AFTER_THE_STOP).isBefore(now));
        return new Withheld(present, lately);
    }

    /** Returns all withheld names, sorted. */
    public List<String> names() {
        return Stream.concat(running.stream(), stopped.keySet().stream())
                .sorted()
                .toList();
    }

    /** Returns the configuration with these hosts and routers excluded from sharing. */
    public static Configuration from(Configuration files, List<String> names) {
        return names.isEmpty() ? files : new Configuration(files.settings(), from(files.registry(), names), files.at());
    }

    private static Registry from(Registry files, List<String> names) {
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
