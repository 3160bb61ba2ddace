package org.bolabaden.outrider.features.fleet.routing.services;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.Configuration;
import org.bolabaden.outrider.core.config.Registry;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.features.fleet.docker.LocalPublishedServices.NotReached;
import org.bolabaden.outrider.features.fleet.docker.services.ContainerConflictResolver;
import org.bolabaden.outrider.features.fleet.docker.services.ContainerServiceRegistrar;
import org.bolabaden.outrider.features.fleet.docker.services.HostNameLabelConflicts;
import org.bolabaden.outrider.features.fleet.docker.services.SavedContainersFile;
import org.bolabaden.outrider.features.fleet.docker.services.TcpLabelConflict;
import org.bolabaden.outrider.features.fleet.holders.HolderOutcome;
import org.bolabaden.outrider.features.fleet.ownership.HostNameOwnership;
import org.bolabaden.outrider.features.fleet.ownership.RouteClaim;
import org.bolabaden.outrider.features.fleet.reports.ConfiguredNodes;

/**
 * The services that containers get by Outrider's own labels. Pure.
 *
 * @param configured the user's configuration with these services added
 * @param known the containers, and the ports that HAProxy binds for them here
 * @param notReached the labels that give no working service on this node, with the reasons
 * @param contests the hosts for which Traefik's labels ask too
 * @param withoutPort see {@link ContainerConflictResolver#withoutPort}
 * @param taken the running containers that do not get their port on this node
 * @param names the names of these services
 */
public record ServicesFromOutriderLabels(
        Configuration configured,
        SavedContainersFile known,
        List<NotReached> notReached,
        HostNameLabelConflicts contests,
        Map<String, String> withoutPort,
        List<TcpLabelConflict> taken,
        Set<String> names) {

    public static ServicesFromOutriderLabels of(
            Configuration configured,
            NodeName self,
            SavedContainersFile known,
            HostNameOwnership ownership,
            HolderOutcome holders,
            Set<String> stopping) {
        ContainerConflictResolver conflicts =
                ContainerConflictResolver.of(configured.registry(), known.services(), ownership, holders);
        Registry all = new ContainerServiceRegistrar(
                        configured.registry(),
                        self,
                        ConfiguredNodes.of(configured).nodes(),
                        known.ports(),
                        stopping)
                .with(conflicts);
        return new ServicesFromOutriderLabels(
                all.equals(configured.registry())
                        ? configured
                        : new Configuration(configured.settings(), all, configured.at()),
                known,
                Stream.concat(conflicts.refused().stream(), known.atTakenPorts())
                        .toList(),
                HostNameLabelConflicts.of(conflicts.contested()),
                conflicts.withoutPort(),
                conflicts.takenPorts(known.ports()),
                conflicts.names());
    }

    public Optional<String> whyNotAtItsPort(RouteClaim claim) {
        if (!known.ports().contains(claim.port())) {
            return Optional.of(SavedContainersFile.PORT_TAKEN);
        }
        return Optional.ofNullable(withoutPort.get(claim.node() + " " + claim.id()));
    }

    public boolean hasService(String host) {
        return configured.registry().services().keySet().stream()
                .anyMatch(name -> name.value().equalsIgnoreCase(host));
    }
}
