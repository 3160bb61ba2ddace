package org.bolabaden.outrider.core.config.load.warnings;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.Backend;
import org.bolabaden.outrider.core.config.PeerList;
import org.bolabaden.outrider.core.config.Registry;
import org.bolabaden.outrider.core.config.Service;
import org.bolabaden.outrider.core.config.checks.HealthCheckDefinition;
import org.bolabaden.outrider.core.config.settings.DnsSettings;
import org.bolabaden.outrider.core.config.settings.NodeSettings;
import org.bolabaden.outrider.core.config.settings.NotificationReceiver;
import org.bolabaden.outrider.core.config.settings.PeerStateStoreSettings;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.core.config.values.ServiceName;

/**
 * Warns of configuration that is valid but weaker than it looks. The warnings come from the files alone, without I/O.
 */
public final class ConfigurationWarnings {
    private static final int MIN_SENTINELS = 3;
    private static final int CLOUDFLARE_MIN_TTL = 60;
    // The longest node name that fits into a record's comment, which has 100 characters in Cloudflare's free plan.
    private static final int CLOUDFLARE_MAX_NODE = 78;

    private final List<String> lines = new ArrayList<>();

    private ConfigurationWarnings() {}

    /** Returns one line for each warning. Each line begins with the path of the key. */
    public static List<String> of(NodeSettings settings, Registry registry) {
        ConfigurationWarnings warnings = new ConfigurationWarnings();
        registry.services().values().stream().filter(Service::namesPrimary).forEach(warnings::check);
        registry.services()
                .values()
                .forEach(service -> PortConflictWarning.of(service)
                        .ifPresent(warning -> warnings.warn(service.section().key() + "." + service.name(), warning)));
        settings.receivers().forEach(receiver -> warnings.check(receiver, registry));
        settings.dns().ifPresent(dns -> warnings.check(dns, settings.node()));
        settings.dns()
                .ifPresent(dns -> warnings.check(
                        dns.withdrawal(), PeerList.of(settings, registry).size() + 1));
        settings.peers().store().ifPresent(store -> warnings.check(store, registry));

        CertificateSettingsWarnings.report(settings, registry, warnings::warn);
        UnsupportedProxySettingWarnings.report(settings, registry.services().values(), warnings::warn);
        if (settings.discovery().isEmpty()) {
            settings.statusPage().stream()
                    .flatMap(page -> page.services().stream())
                    .filter(name -> registry.service(name).isEmpty())
                    .forEach(name -> warnings.warn(
                            "status_page.services",
                            "names " + name
                                    + ", which services.yaml lacks, so the status page shows it as"
                                    + " unknown; expected the name of a service"));
            registry.discovery().hosts().keySet().stream()
                    .sorted()
                    .forEach(host -> warnings.warn(
                            "http." + host,
                            "has no backends, so this node does not serve it; to find its backends from"
                                    + " container labels, add 'discovery: {}' in watcher.yaml"));
        }
        boolean anyPrimary = registry.services().values().stream().anyMatch(Service::namesPrimary);
        if (anyPrimary && settings.haproxy().masterSocket().isEmpty()) {
            warnings.warn(
                    "haproxy.master_socket",
                    "is not set, so Outrider looks for the master socket in HAProxy's arguments, which fails for a"
                            + " HAProxy in another container; without that socket a failover cannot close the sessions in"
                            + " old workers (left by a reload); to be sure, start HAProxy with '-W -S /run/haproxy/master.sock,mode,660',"
                            + " and write 'master_socket: /run/haproxy/master.sock' below 'haproxy:' in watcher.yaml");
        }
        return List.copyOf(warnings.lines);
    }

    private void check(NotificationReceiver receiver, Registry registry) {
        receiver.selection().services().stream()
                .filter(name -> !registry.services().containsKey(name))
                .sorted()
                .forEach(name -> warn(
                        "notify." + receiver.name() + ".services",
                        "no service is called " + name + ", so this filter entry matches no alerts; expected some of "
                                + registry.services().keySet()));
    }

    private void check(PeerStateStoreSettings store, Registry registry) {
        if (!(store instanceof PeerStateStoreSettings.Redis redis)
                || redis.address().isPresent()) {
            return;
        }
        List<ServiceName> primaries = registry.services().values().stream()
                .filter(Service::namesPrimary)
                .map(Service::name)
                .toList();
        boolean found = redis.service().map(primaries::contains).orElse(primaries.size() == 1);
        if (!found) {
            warn(
                    "peers.redis.service",
                    redis.service().map(name -> "is " + name).orElse("is not set")
                            + ", and the services that have a primary are " + primaries
                            + ", so the peers cannot exchange reports; set it to a service that has a primary,"
                            + " or set peers.redis.address");
        }
    }

    private void check(DnsSettings dns, NodeName node) {
        switch (dns.provider()) {
            case DnsSettings.Cloudflare cloudflare -> {
                if (!dns.proxied() && dns.ttl().toSeconds() < CLOUDFLARE_MIN_TTL) {
                    warn("dns.ttl", "is below Cloudflare's minimum outside Enterprise plans; expected 1m or more");
                }
                if ("http".equals(cloudflare.api().getScheme())) {
                    warn("dns.api_url", "is not https, so the token is sent unencrypted; expected https://");
                }
                if (node.value().length() > CLOUDFLARE_MAX_NODE) {
                    warn(
                            "node",
                            "is too long for the comment that marks a record at Cloudflare; expected at most "
                                    + CLOUDFLARE_MAX_NODE + " characters");
                }
            }
            case DnsSettings.Rfc2136 server -> {
                if (server.keyFile().isEmpty()) {
                    warn("dns.key_file", "is not set, so updates are not signed; expected the zone's TSIG key");
                }
            }
        }
    }

    /**
     * A single node has the last record, which always stays, and two nodes have no majority that could call one of them
     * dead.
     */
    private void check(DnsSettings.Withdrawal withdrawal, int nodes) {
        if (nodes > 2 && withdrawal.deadPeersAfter().isEmpty()) {
            warn(
                    "dns.withdraw_dead_peers",
                    "is not set, so DNS would keep sending clients to a dead node; add"
                            + " 'withdraw_dead_peers: {after: 1m}' below 'dns:' in watcher.yaml");
        }
        if (nodes > 1 && withdrawal.edge().isEmpty()) {
            warn(
                    "dns.withdraw_on.unhealthy_edge",
                    "is not set, so DNS would keep sending clients to this node if its proxy died; add"
                            + " 'withdraw_on: {unhealthy_edge: {after: 30s}}' below 'dns:' in watcher.yaml");
        }
    }

    private void check(Service service) {
        String path = service.section().key() + "." + service.name();
        service.sentinel()
                .ifPresent(settings -> checkSentinelCount(
                        path + ".sentinel.sentinels", settings.sentinels().size()));
        if (demandsRole(service)) {
            warn(
                    path + ".check.role",
                    "marks all backends of another role down, and is not needed"
                            + " to find the primary; remove 'role' from the check");
        }
        service.backends().stream()
                .filter(backend -> backend.weight().value() == 0)
                .forEach(backend -> warn(
                        path + ".backends",
                        backend.id().endpoint() + " has weight 0, so no client is served while it is the primary"));
    }

    private void checkSentinelCount(String path, int sentinels) {
        if (sentinels < MIN_SENTINELS) {
            warn(path, "has " + sentinels + ", so the quorum is lost if one fails; expected at least " + MIN_SENTINELS);
        } else if (sentinels % 2 == 0) {
            warn(
                    path,
                    "has " + sentinels + ", which tolerate no more failures than " + (sentinels - 1)
                            + "; expected an odd number");
        }
    }

    private static boolean demandsRole(Service service) {
        return service.backends().stream()
                .map(Backend::check)
                .flatMap(check -> check instanceof HealthCheckDefinition.Several several
                        ? several.parts().stream()
                        : Stream.of(check))
                .anyMatch(check -> check instanceof HealthCheckDefinition.Redis redis
                        && redis.role().isPresent());
    }

    private void warn(String path, String what) {
        lines.add(path + ": " + what);
    }
}
