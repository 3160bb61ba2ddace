package org.bolabaden.outrider.cli.inspect;

import java.io.IOException;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.bolabaden.outrider.cli.client.SidecarClient;
import org.bolabaden.outrider.core.config.Registry;
import org.bolabaden.outrider.core.config.Service;
import org.bolabaden.outrider.core.config.values.BackendId;
import org.bolabaden.outrider.core.config.values.ServiceName;
import org.bolabaden.outrider.core.health.sentinel.replies.MinReplicas;
import org.bolabaden.outrider.core.health.verdicts.BackendVerdict;
import org.bolabaden.outrider.core.report.api.json.PrimaryJson;
import org.bolabaden.outrider.core.report.api.json.ServiceJson;

/** Finds the Redis services whose primary would refuse writes, because too few of its replicas are left. */
final class RedisMinReplicasCheck {
    private RedisMinReplicasCheck() {}

    /** Asks the running sidecar for each primary's {@code min-replicas-to-write}. */
    static Set<ServiceName> unmet(SidecarClient sidecar, Registry registry, Map<BackendId, BackendVerdict> verdicts)
            throws IOException {
        Set<ServiceName> unmet = new HashSet<>();
        for (Service service : registry.services().values()) {
            long alive = service.backends().stream()
                    .map(backend -> verdicts.get(backend.id()))
                    .filter(verdict -> verdict != null && verdict.status() != BackendVerdict.Status.DOWN)
                    .count();
            if (service.primary().isPresent()
                    && alive > 0
                    && alive < service.backends().size()
                    && alive - 1 < needed(sidecar, service.name())) {
                unmet.add(service.name());
            }
        }
        return unmet;
    }

    private static int needed(SidecarClient sidecar, ServiceName service) throws IOException {
        try {
            return sidecar.get("/api/v1/services/" + SidecarClient.encode(service.value()), ServiceJson.Service.class)
                    .primary()
                    .flatMap(PrimaryJson.Primary::minReplicas)
                    .filter(MinReplicas::set)
                    .map(MinReplicas::toWrite)
                    .orElse(0);
        } catch (SidecarClient.NotRunningException notRunning) {
            return 0;
        } catch (SidecarClient.RefusedException refused) {
            if (refused.isUnknown()) {
                return 0;
            }
            throw refused;
        }
    }
}
