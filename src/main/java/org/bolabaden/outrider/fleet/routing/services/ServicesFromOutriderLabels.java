package org.bolabaden.outrider.fleet.routing.services;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.bolabaden.outrider.config.registry.Configuration;
import org.bolabaden.outrider.config.registry.Registry;
import org.bolabaden.outrider.config.registry.values.NodeName;
import org.bolabaden.outrider.fleet.discovery.ConfigWithDiscoveredServices;
import org.bolabaden.outrider.fleet.discovery.services.UndeclaredPoolWarnings;
import org.bolabaden.outrider.fleet.docker.LocalPublishedServices.NotReached;
import org.bolabaden.outrider.fleet.docker.services.ContainerConflictResolver;
import org.bolabaden.outrider.fleet.docker.services.ContainerServiceRegistrar;
import org.bolabaden.outrider.fleet.docker.services.HostNameLabelConflicts;
import org.bolabaden.outrider.fleet.docker.services.SavedContainersFile;
import org.bolabaden.outrider.fleet.docker.services.TcpLabelConflict;
import org.bolabaden.outrider.fleet.holders.HolderOutcome;
import org.bolabaden.outrider.fleet.gone.GoneNotes;
import org.bolabaden.outrider.fleet.ownership.HostNameOwnership;
import org.bolabaden.outrider.fleet.ownership.RouteClaim;
import org.bolabaden.outrider.fleet.ownership.UndeclaredPool;
import org.bolabaden.outrider.fleet.routing.reports.ConfiguredNodes;

/**
 * The services that containers get by Outrider's own labels. Pure.
 *
 * @param files the user's configuration with these services added
 * @param known the containers, and the ports that HAProxy binds for them here
 * @param notReached the labels that give no working service on this node, with the reasons
 * @param contests the hosts for which Traefik's labels ask too
 * @param withoutPort see {@link ContainerConflictResolver#withoutPort}
 * @param taken the running containers that do not get their port on this node
 * @param names the names of these services
 * @param pools those of them that are pools without a label that says so
 */
public record ServicesFromOutriderLabels(
        Configuration files,
        SavedContainersFile known,
        List<NotReached> notReached,
        HostNameLabelConflicts contests,
        Map<String, String> withoutPort,
        List<TcpLabelConflict> taken,
        Set<String> names,
        List<UndeclaredPool> pools) {

    public static ServicesFromOutriderLabels of(
            Configuration files,
            NodeName self,
            SavedContainersFile known,
            HostNameOwnership ownership,
            HolderOutcome holdings,
            Set<String> stopping) {
        ContainerConflictResolver contest =
                ContainerConflictResolver.of(files.registry(), known.services(), ownership, holdings);
        Registry all = new ContainerServiceRegistrar(
                        files.registry(), self, ConfiguredNodes.of(files).nodes(), known.ports(), stopping)
                .with(contest);
        return new ServicesFromOutriderLabels(
                all.equals(files.registry()) ? files : new Configuration(files.settings(), all, files.at()),
                known,
                Stream.concat(contest.refused().stream(), known.atTakenPorts()).toList(),
                HostNameLabelConflicts.of(contest.contested()),
                contest.withoutPort(),
                contest.takenPorts(known.ports()),
                contest.names(),
                contest.unaskedPools());
    }

    public Optional<String> whyNotAtItsPort(RouteClaim claim) {
        if (!known.ports().contains(claim.port())) {
            return Optional.of(SavedContainersFile.PORT_TAKEN);
        }
        return Optional.ofNullable(withoutPort.get(claim.node() + " " + claim.id()));
    }

    /** Returns these services together with the routes of Traefik's labels, to find new pools in. */
    public UndeclaredPoolWarnings.Present beside(
            ConfigWithDiscoveredServices state, GoneNotes gone) {
        return UndeclaredPoolWarnings.Present.of(
                state.shared().routes(), (node, route) -> gone.lacks(node, route.key()), names, pools);
    }

    public boolean hasService(String host) {
        return files.registry().services().keySet().stream()
                .anyMatch(name -> name.value().equalsIgnoreCase(host));
    }
}
