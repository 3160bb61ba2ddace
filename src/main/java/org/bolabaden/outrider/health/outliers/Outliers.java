package org.bolabaden.outrider.health.outliers;

import java.util.Map;
import java.util.Set;
import org.bolabaden.outrider.config.registry.BackendId;
import org.bolabaden.outrider.config.registry.ServiceName;

/**
 * What outlier detection has found in visitors' results, and asks of the next plan.
 *
 * @param ejected why each backend is out
 * @param onTrial why each backend gets only a small share of its pool's requests
 * @param countedApart services whose servers each get a service of their own in Traefik, which counts by service alone
 */
public record Outliers(Map<BackendId, String> ejected, Map<BackendId, String> onTrial, Set<ServiceName> countedApart) {
    public static final Outliers NONE = new Outliers(Map.of(), Map.of(), Set.of());

    public Outliers {
        ejected = Map.copyOf(ejected);
        onTrial = Map.copyOf(onTrial);
        countedApart = Set.copyOf(countedApart);
    }
}
