package org.bolabaden.outrider.core.health.sentinel.sessions;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.SentinelSettings;
import org.bolabaden.outrider.core.config.values.ServiceName;
import org.bolabaden.outrider.core.health.sentinel.replies.SentinelId;
import org.bolabaden.outrider.support.names.Endpoint;
import org.bolabaden.outrider.support.redis.ConnectionTarget;
import org.bolabaden.outrider.support.redis.ConnectionTarget.LoginUse;

/** Decides which Sentinels get a session: those in the registry, and those that they know. Pure. */
record SentinelsToConnectTo(List<Witness> witnesses) {
    /** The most Sentinels that are discovered for one service, beside the configured ones. */
    static final int MAX_DISCOVERED = 32;

    /**
     * A Sentinel that has a session already.
     *
     * @param id empty while it is not connected
     * @param others the other Sentinels that it knows for each service
     */
    record Witness(Endpoint address, Optional<SentinelId> id, Map<ServiceName, Map<SentinelId, Endpoint>> others) {}

    /** Returns each Sentinel to connect to, with the services that it is asked about. */
    Map<ConnectionTarget, Set<ServiceName>> of(Map<ServiceName, SentinelSettings> settings) {
        Map<ConnectionTarget, Set<ServiceName>> desired = new LinkedHashMap<>();
        settings.forEach((service, sentinelSettings) -> Stream.concat(
                        sentinelSettings.sentinels().stream(), discovered(service, sentinelSettings).stream())
                // Most Sentinels need no login, so Redis' own password is sent only if one asks for it.
                .map(address -> new ConnectionTarget(
                        address,
                        sentinelSettings.login(),
                        sentinelSettings.sentinelTls(),
                        sentinelSettings.login().equals(sentinelSettings.redis())
                                ? LoginUse.WHEN_ASKED
                                : LoginUse.WHERE_TAKEN))
                .forEach(target -> desired.computeIfAbsent(target, fresh -> new LinkedHashSet<>())
                        .add(service)));
        return desired;
    }

    /**
     * Returns the Sentinels that more than half of the configured ones know, so that a single rogue Sentinel cannot
     * make us connect anywhere.
     */
    private Set<Endpoint> discovered(ServiceName service, SentinelSettings sentinelSettings) {
        Map<Map.Entry<SentinelId, Endpoint>, Integer> reports = new HashMap<>();
        for (Witness witness : witnesses) {
            if (sentinelSettings.sentinels().contains(witness.address())) {
                witness.others()
                        .getOrDefault(service, Map.of())
                        .forEach((id, address) -> reports.merge(Map.entry(id, address), 1, Integer::sum));
            }
        }
        Set<SentinelId> configured = heard(sentinelSettings);
        Set<Endpoint> found = new LinkedHashSet<>();
        reports.forEach((other, count) -> {
            boolean confirmed = count > sentinelSettings.sentinels().size() / 2;
            boolean ours =
                    sentinelSettings.sentinels().contains(other.getValue()) || configured.contains(other.getKey());
            if (confirmed && !ours && found.size() < MAX_DISCOVERED) {
                found.add(other.getValue());
            }
        });
        return found;
    }

    private Set<SentinelId> heard(SentinelSettings sentinelSettings) {
        return witnesses.stream()
                .filter(witness -> sentinelSettings.sentinels().contains(witness.address()))
                .flatMap(witness -> witness.id().stream())
                .collect(Collectors.toSet());
    }
}
