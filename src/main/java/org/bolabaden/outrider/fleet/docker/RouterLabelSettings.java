package org.bolabaden.outrider.fleet.docker;

import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.config.registry.Configuration;
import org.bolabaden.outrider.config.registry.DiscoveryRules;
import org.bolabaden.outrider.config.registry.HealthCheckLabels;
import org.bolabaden.outrider.config.registry.Registry;
import org.bolabaden.outrider.config.registry.routes.CopyPolicy;
import org.bolabaden.outrider.support.names.HostName;

/**
 * What Outrider's own labels say about the copies of Traefik's routers, by host name or by a router's name. Traefik
 * drops a stopped container's router later than Docker reports the stop. So each setting holds a little longer, or a
 * router that is for this node alone would be shared with the others in that moment. Immutable and pure.
 *
 * @param settings those of the running containers, and of those that have just stopped
 * @param stopped when each of the latter stopped
 */
public record RouterLabelSettings(Map<String, CopyPolicy> settings, Map<String, Instant> stopped) {

    /** The state in which no label says anything. */
    public static final RouterLabelSettings NONE = new RouterLabelSettings(Map.of(), Map.of());

    private static final Duration AFTER_THE_STOP = Duration.ofSeconds(10);

    /** Starts with the settings that an earlier process saved. Docker's first response replaces them. */
    public static RouterLabelSettings restored(Map<String, CopyPolicy> saved) {
        return new RouterLabelSettings(
                saved, saved.keySet().stream().collect(Collectors.toMap(name -> name, _ -> Instant.EPOCH)));
    }

    /** Takes the settings of the containers that run now. */
    public RouterLabelSettings after(Map<String, CopyPolicy> running, Instant now) {
        Map<String, CopyPolicy> all = new HashMap<>(running);
        Map<String, Instant> lately = new HashMap<>();
        settings.forEach((name, setting) -> {
            Instant since = stopped.getOrDefault(name, now);
            if (!running.containsKey(name) && !since.plus(AFTER_THE_STOP).isBefore(now)) {
                all.put(name, setting);
                lately.put(name, since);
            }
        });
        return new RouterLabelSettings(all, lately);
    }

    /** Returns the configuration with these settings and those labels among its rules for discovery. */
    public Configuration addTo(Configuration configured, HealthCheckLabels checks) {
        if (settings.isEmpty() && checks.equals(HealthCheckLabels.NONE)) {
            return configured;
        }
        Registry registry = configured.registry();
        DiscoveryRules rules = registry.discovery();
        Stream<String> withheld = settings.entrySet().stream()
                .filter(setting -> setting.getValue().staysAtHome())
                .map(Map.Entry::getKey)
                .filter(HostName::isValid)
                .sorted()
                .map(host -> "!" + host);
        DiscoveryRules labelled = new DiscoveryRules(
                Stream.concat(rules.names().stream(), withheld).toList(),
                rules.harmless(),
                rules.schedule(),
                rules.hosts(),
                settings,
                checks);
        return new Configuration(
                configured.settings(),
                new Registry(
                        registry.version(),
                        registry.nodes(),
                        registry.services(),
                        registry.allowShrink(),
                        labelled,
                        registry.hopConfig()),
                configured.at());
    }
}
