package org.bolabaden.outrider.cli.change;

import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.core.health.drain.DrainPurpose;
import org.bolabaden.outrider.core.health.drain.FailedRelease;
import org.bolabaden.outrider.core.report.api.json.DrainsJson;

/**
 * The drains that failed or interrupted redeployments have left on this node. They outlast a container that has
 * crashed. Pure.
 */
record DrainsLeftByFailedRedeploys(List<DrainsJson.Drain> all) {

    static DrainsLeftByFailedRedeploys of(List<DrainsJson.Drain> drains, NodeName self) {
        return new DrainsLeftByFailedRedeploys(drains.stream()
                .filter(drain ->
                        (drain.kind().equals("backend") || drain.closes().isPresent())
                                && drain.by().equals(self.value()))
                .filter(drain -> drain.purpose().filter(DrainPurpose::redeploy).isPresent()
                        || redeployOf(drain).isPresent())
                .toList());
    }

    private static Optional<String> redeployOf(DrainsJson.Drain drain) {
        return drain.purpose().flatMap(DrainPurpose::failedRelease).map(FailedRelease::name);
    }

    /**
     * Returns the drained backends of that name or those services, and the others that failed in the same redeployment.
     */
    List<String> backends(String name, Set<String> services) {
        return targets("backend", name, services);
    }

    /** Returns the closed sites in the same way. */
    List<String> sites(String name, Set<String> services) {
        return targets("service", name, services);
    }

    private List<String> targets(String kind, String name, Set<String> services) {
        Set<String> redeploys = new HashSet<>(Set.of(name));
        all.stream()
                .filter(drain -> services.contains(service(drain.target())))
                .flatMap(drain -> redeployOf(drain).stream())
                .forEach(redeploys::add);
        return all.stream()
                .filter(drain -> drain.kind().equals(kind))
                .filter(drain -> services.contains(service(drain.target()))
                        || redeployOf(drain).filter(redeploys::contains).isPresent())
                .map(DrainsJson.Drain::target)
                .toList();
    }

    /** Returns the service of a backend or a site. */
    static String service(String target) {
        return target.split("/", 2)[0];
    }
}
