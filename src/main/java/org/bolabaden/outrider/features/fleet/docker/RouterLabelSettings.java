package org.bolabaden.outrider.features.fleet.docker;

import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.Configuration;
import org.bolabaden.outrider.core.config.DiscoveryRules;
import org.bolabaden.outrider.core.config.HealthCheckLabels;
import org.bolabaden.outrider.core.config.Registry;
import org.bolabaden.outrider.core.config.routes.CopyPolicy;
import org.bolabaden.outrider.core.config.routes.CopySettingKeys;
import org.bolabaden.outrider.features.fleet.traefik.model.TraefikConfig;
import org.bolabaden.outrider.support.names.HostName;

/**
 * What Outrider's own labels say about the copies of Traefik's routers, by host name or by a router's name. Traefik
 * drops a stopped container's router later than Docker reports the stop. So each setting holds a little longer, or a
 * router that is for this node alone would be shared with the others in that moment. A router's own setting holds for
 * as long as Traefik has it, or a pool's stopped copy would seem to lack its label. Immutable and pure.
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

    /**
     * Takes the settings of the containers that run now. The default is left out, so that a new container without a label
     * changes the configuration of no other.
     *
     * @param traefik empty if it has not been read
     */
    public RouterLabelSettings after(Map<String, CopyPolicy> running, Optional<TraefikConfig> traefik, Instant now) {
        Map<String, CopyPolicy> all = new HashMap<>(running);
        all.values().removeIf(setting -> !setting.isSaid());
        Map<String, CopyPolicy> left = new HashMap<>(settings);
        left.keySet().removeIf(running::containsKey);
        Optional<Set<String>> loaded = traefik.filter(_ -> !left.isEmpty()).map(RouterLabelSettings::keysOf);
        Map<String, Instant> lately = new HashMap<>();
        left.forEach((key, setting) -> {
            Instant since = stopped.getOrDefault(key, now);
            if (!since.plus(AFTER_THE_STOP).isBefore(now)
                    || loaded.map(keys -> keys.contains(key)).orElse(CopySettingKeys.isOne(key))) {
                all.put(key, setting);
                lately.put(key, since);
            }
        });
        return new RouterLabelSettings(all, lately);
    }

    private static Set<String> keysOf(TraefikConfig traefik) {
        return Stream.concat(traefik.http().routers().values().stream(), traefik.tcp().routers().values().stream())
                .flatMap(router -> Stream.of(
                        CopySettingKeys.ofRouter(router.shortName()), CopySettingKeys.ofService(router.service())))
                .collect(Collectors.toSet());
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
