package org.bolabaden.outrider.core.config.load.services;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.bolabaden.outrider.core.config.HaproxyBackendOverride;
import org.bolabaden.outrider.core.config.NodeLookup;
import org.bolabaden.outrider.core.config.RegistrySection;
import org.bolabaden.outrider.core.config.checks.HealthCheckDefinition;
import org.bolabaden.outrider.core.config.yaml.DecodedValuesByKey;
import org.bolabaden.outrider.core.config.yaml.ErrorCollector;
import org.bolabaden.outrider.core.config.yaml.Key;

/** Collects the entries without {@code backends} that add to the backends of a followed HAProxy. */
final class HaproxyBackendOverrideCollector {
    private static final List<Key<?>> ALLOWED = List.of(
            ServiceSchema.CHECK,
            ServiceSchema.STANDBYS,
            ServiceSchema.IGNORE,
            ActionsSchema.KEY,
            RedisPrimarySchema.SENTINEL,
            RedisPrimarySchema.PRIMARY,
            MaintenanceSchema.KEY);

    private final boolean followed;
    private final ErrorCollector errors;
    private final Map<String, HaproxyBackendOverride> all = new HashMap<>();

    HaproxyBackendOverrideCollector(boolean followed, ErrorCollector errors) {
        this.followed = followed;
        this.errors = errors;
    }

    /**
     * Returns true if the service is such an entry, and reports one that only a followed HAProxy would give a meaning.
     */
    boolean accepts(DecodedServiceEntry service) {
        boolean bare = !service.keys().has(ServiceSchema.BACKENDS);
        if (service.readsOf().isPresent()) {
            return false;
        }
        if (bare && followed) {
            return true;
        }
        if (bare && service.section() == RegistrySection.TCP) {
            errors.add(
                    service.name(),
                    "'backends' is missing, expected a port and a list of at least one backend, or haproxy.follow in watcher.yaml");
        } else {
            service.keys()
                    .located(ActionsSchema.KEY)
                    .filter(_ -> bare)
                    .ifPresent(at -> errors.add(
                            at,
                            "applies only to a backend from haproxy.cfg; remove this key, or add 'backends', or set"
                                    + " haproxy.follow in watcher.yaml"));
            service.keys()
                    .located(ServiceSchema.IGNORE)
                    .ifPresent(at -> errors.add(
                            at,
                            "applies only to a backend from haproxy.cfg; remove this key, or remove 'backends' and set"
                                    + " haproxy.follow in watcher.yaml"));
        }
        return false;
    }

    void add(DecodedServiceEntry service, HealthCheckDefinition check, NodeLookup lookup) {
        DecodedValuesByKey keys = service.keys();
        (service.section() == RegistrySection.HTTP ? ServiceSchema.HTTP : ServiceSchema.TCP)
                .keys().stream()
                        .filter(key -> !ALLOWED.contains(key))
                        .forEach(key -> keys.located(key)
                                .ifPresent(at -> errors.add(
                                        at,
                                        "must be set in haproxy.cfg; an entry without backends accepts only check, sentinel,"
                                                + " primary, standbys, maintenance, actions or ignore")));
        keys.located(RedisPrimarySchema.PRIMARY)
                .filter(choice -> !choice.value().equals(RedisPrimarySchema.Choice.ROLE))
                .ifPresent(at -> errors.add(
                        at,
                        "names a backend, but the service lists none; expected"
                                + " 'primary: role', or a list of backends"));
        all.put(
                NodeLookup.lower(service.name().value().value()),
                new HaproxyBackendOverride(
                        keys.value(ServiceSchema.IGNORE),
                        keys.get(ServiceSchema.CHECK).map(_ -> check),
                        new PrimaryDetectionSettingsParser(lookup, errors).method(keys, check, List.of()),
                        keys.get(ServiceSchema.STANDBYS),
                        keys.list(MaintenanceSchema.KEY),
                        ActionsSchema.of(keys)));
    }

    Map<String, HaproxyBackendOverride> all() {
        return Map.copyOf(all);
    }
}
