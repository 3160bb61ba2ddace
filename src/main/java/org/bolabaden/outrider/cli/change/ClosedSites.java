package org.bolabaden.outrider.cli.change;

import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.bolabaden.outrider.core.health.drain.DrainPurpose;
import org.bolabaden.outrider.core.report.api.json.DrainsJson;

/**
 * The sites of a redeploy that have the maintenance page when it begins. Their requests need no hold. Pure.
 *
 * @param byOperator those that stay closed
 * @param byBadRelease those that an earlier redeploy has closed, and that a good release opens
 */
record ClosedSites(List<String> byOperator, List<String> byBadRelease) {
    static ClosedSites among(List<String> services, List<DrainsJson.Drain> drains) {
        Map<Boolean, List<String>> closed = drains.stream()
                .filter(drain -> drain.closes().isPresent() && services.contains(drain.target()))
                .collect(Collectors.partitioningBy(
                        drain -> drain.purpose()
                                .flatMap(DrainPurpose::failedRelease)
                                .isPresent(),
                        Collectors.mapping(DrainsJson.Drain::target, Collectors.toList())));
        List<String> byOperator =
                closed.getOrDefault(false, List.of()).stream().distinct().toList();
        return new ClosedSites(
                byOperator,
                closed.getOrDefault(true, List.of()).stream()
                        .filter(site -> !byOperator.contains(site))
                        .distinct()
                        .toList());
    }

    boolean includes(String site) {
        return byOperator.contains(site) || byBadRelease.contains(site);
    }
}
