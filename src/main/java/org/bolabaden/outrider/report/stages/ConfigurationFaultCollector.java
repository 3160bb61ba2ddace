package org.bolabaden.outrider.report.stages;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.bolabaden.outrider.apply.dns.DnsStatus;
import org.bolabaden.outrider.apply.haproxy.HaproxySyncStage;
import org.bolabaden.outrider.config.distribution.RegistrySyncStatus;
import org.bolabaden.outrider.config.registry.Service;
import org.bolabaden.outrider.config.registry.load.warnings.ApiListenAddressWarning;
import org.bolabaden.outrider.config.registry.load.warnings.IgnoredServicesFileWarning;
import org.bolabaden.outrider.config.registry.load.warnings.MissingTokenRules;
import org.bolabaden.outrider.config.registry.load.warnings.PortConflictWarning;
import org.bolabaden.outrider.config.registry.load.warnings.SafeDefaults;
import org.bolabaden.outrider.config.registry.running.SuspiciousRegistryChange;
import org.bolabaden.outrider.config.registry.settings.DnsSettings;
import org.bolabaden.outrider.config.registry.values.BackendId;
import org.bolabaden.outrider.fleet.discovery.DiscoveryStatus;
import org.bolabaden.outrider.fleet.discovery.hops.HopToPeerEntryPoint;
import org.bolabaden.outrider.report.overview.NotReadyDiagnostics;
import org.bolabaden.outrider.report.overview.OverviewInput;
import org.bolabaden.outrider.support.cause.Cause;
import org.bolabaden.outrider.support.cause.CauseKind;
import org.bolabaden.outrider.support.cause.ClosedByDefault;
import org.bolabaden.outrider.support.cause.Condition;
import org.bolabaden.outrider.support.observe.ConfigExcerptRedactor;

/** Collects what is wrong with this node's files and with external services, each with its next step. */
final class ConfigurationFaultCollector {
    private final List<Cause> causes = new ArrayList<>();
    private final Instant now;

    private ConfigurationFaultCollector(Instant now) {
        this.now = now;
    }

    static List<Cause> of(Stages stages, Instant now) {
        ConfigurationFaultCollector found = new ConfigurationFaultCollector(now);
        Optional<SuspiciousRegistryChange> held = stages.registry().heldChange();
        if (held.isPresent()) {
            found.add(
                    CauseKind.REGISTRY_HELD,
                    stages.registry().error(),
                    held.get().title(),
                    "Revert the change. If it is intended: 'outrider render --allow-shrink'.");
        } else {
            found.add(
                    CauseKind.REGISTRY,
                    stages.registry().error(),
                    "an earlier services.yaml is still in use",
                    "Correct the files: 'outrider lint' lists the errors.");
        }
        RegistrySyncStatus distribution = stages.distribution().status();
        found.add(
                CauseKind.DISTRIBUTION,
                distribution.remoteError(),
                "git fetch failed",
                "Check that this node can access the Git repository named in distribution.yaml.");
        found.add(
                CauseKind.EDITION,
                stages.replication().fault(),
                "services.yaml cannot be synchronised between the nodes",
                "Fix that error. 'outrider peers' shows which nodes run another version of the file.");
        found.add(
                CauseKind.CONFLICT,
                distribution.conflicts().stream().reduce((one, other) -> one + ", " + other),
                "two nodes edited services.yaml, and one edit was saved to a separate file",
                "Merge that file into the original, then delete it.");
        found.add(
                CauseKind.UNREAD,
                IgnoredServicesFileWarning.of(stages.settings()),
                "an edit of services.yaml is ignored",
                "Apply the edit with that 'mv' command, or delete the ignored file."
                        + " Then run bootstrap.sh to recreate the symlink.");
        stages.records()
                .status()
                .ifPresent(status -> found.add(status, stages.settings().dns()));
        if (stages.routerPlanner().silence().isEmpty()) {
            stages.discovery()
                    .view()
                    .status()
                    .fault()
                    .ifPresent(fault -> found.causes.add(OutputFaults.ofDiscovery(fault, now)));
        }
        if (stages.settings().discovery().isPresent()) {
            found.add(
                    CauseKind.LISTEN,
                    ApiListenAddressWarning.of(stages.settings(), stages.services()),
                    "the other nodes cannot reach this node's Outrider",
                    "Set api.listen in watcher.yaml to this node's private address and port,"
                            + " and restart Outrider.");
        }
        found.add(stages.discovery().view().status());
        found.add(
                CauseKind.STUCK,
                stages.faults().keySet().stream().reduce((one, other) -> one + ", " + other),
                "a part of Outrider hangs",
                "Restart Outrider. The proxies keep serving meanwhile.");
        stages.outputs()
                .statuses()
                .forEach(output -> OutputFaults.of(output, stages).ifPresent(found.causes::add));
        if (stages.settings().haproxy().socket().isPresent()
                && stages.actual().isEmpty()
                && stages.haproxy().filter(HaproxySyncStage::isSilent).isEmpty()) {
            found.causes.add(NotReadyDiagnostics.waiting(
                    OverviewInput.HAPROXY,
                    "HAProxy has not answered yet",
                    "its runtime socket has not been read yet",
                    now));
        }
        Set<BackendId> primaries = stages.primaries().serving();
        stages.services().services().values().forEach(service -> found.addOwnPort(service, primaries));
        found.causes.addAll(FirewalledPorts.causes(
                stages.registry().directory(), stages.services().services().values(), now));
        SafeDefaults.closedIn(stages.settings(), stages.services())
                .forEach(closed ->
                        found.add(closed, stages.settings().discovery().isPresent()));
        return found.causes;
    }

    /** Nobody who has set up discovery means the nodes to ignore each other's containers. */
    private void add(ClosedByDefault closed, boolean discovery) {
        Cause note = closed.note(now);
        boolean fault = discovery && closed.subject().equals(MissingTokenRules.PEERS);
        causes.add(fault ? note.as(Condition.TROUBLE, List.of()) : note);
    }

    private void add(CauseKind kind, Optional<String> why, String title, String remedy) {
        why.ifPresent(reason -> causes.add(Cause.ofConfiguration(kind, "", title, reason, remedy, now)));
    }

    /**
     * A provider that fails is a fault even while the records are right, because the next withdrawal would fail too.
     */
    private void add(DnsStatus status, Optional<DnsSettings> settings) {
        CauseKind kind = CauseKind.DNS;
        if (status.fault().isPresent() && settings.isPresent()) {
            add(
                    kind,
                    status.faultText(),
                    "this node cannot change or withdraw its public DNS records",
                    "If the provider refuses this node, "
                            + credentials(settings.get().provider())
                            + ". 'outrider dns plan' asks the provider again.");
        } else {
            add(
                    kind,
                    status.faultText(),
                    "the public DNS records are incorrect",
                    "'outrider dns plan' shows what differs.");
        }
    }

    private static String credentials(DnsSettings.Provider provider) {
        return switch (provider) {
            case DnsSettings.Cloudflare cloudflare ->
                "put a token that may edit the zone into "
                        + cloudflare
                                .tokenFile()
                                .map(ConfigExcerptRedactor::missing)
                                .orElse("CF_API_TOKEN");
            case DnsSettings.Rfc2136 server ->
                "put the key that may update " + server.zone() + " into "
                        + server.keyFile()
                                .map(ConfigExcerptRedactor::missing)
                                .orElse("a file, and name that in dns.key_file");
        };
    }

    private void add(DiscoveryStatus discovery) {
        add(
                CauseKind.HOP,
                discovery.hops().stream()
                        .filter(HopToPeerEntryPoint::broken)
                        .map(HopToPeerEntryPoint::reason)
                        .findFirst(),
                discovery.unserved().isEmpty()
                        ? "other nodes' containers do not see the client's address"
                        : "this node does not serve all sites of the other nodes",
                "'outrider discovered' shows how requests are forwarded to each node, and the host names that"
                        + " are not served here.");
        add(
                CauseKind.EDGE,
                discovery.refused().stream().findFirst(),
                "a node announces a Traefik URL that is not at its own address",
                "In that node's watcher.yaml, set discovery.edge to a URL with its own address.");
    }

    /**
     * Reports a service whose port a local server holds, but only if it has a primary: its clients would write to a
     * replica once the primary moves. Without a named primary, the local server is reported while it is not the one in use. For a pool it may be intended.
     */
    private void addOwnPort(Service service, Set<BackendId> primaries) {
        if (service.primary().isEmpty() || (!service.namesPrimary() && primaries.containsAll(service.ownBinds()))) {
            return;
        }
        PortConflictWarning.of(service)
                .ifPresent(why -> causes.add(Cause.ofService(
                        CauseKind.OWN_PORT,
                        service.name().value(),
                        service.name() + " has no failover on this node",
                        why,
                        "Let the local server and HAProxy listen at different addresses or ports.",
                        now)));
    }
}
