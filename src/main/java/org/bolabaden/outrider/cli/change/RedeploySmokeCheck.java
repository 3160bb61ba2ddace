package org.bolabaden.outrider.cli.change;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.bolabaden.outrider.cli.client.SidecarClient;
import org.bolabaden.outrider.core.report.api.json.ServiceJson;
import org.bolabaden.outrider.features.redeploy.CopiesResource;
import org.bolabaden.outrider.support.time.Deadline;

/**
 * Has the sidecar ask a redeployed container for the pages that it uses to verify a site. An open port does not show
 * that a release works.
 */
final class RedeploySmokeCheck {
    private static final Duration PAUSE = Duration.ofMillis(500);

    private final SidecarClient sidecar;
    private final List<String> sites;
    private final Set<String> judgedBefore;
    private Deadline next = Deadline.after(Duration.ZERO);
    private Map<String, CopiesResource.CopyTrial> faults = Map.of();

    /** Asks the old container first, to learn of which sites a response can be expected. */
    RedeploySmokeCheck(SidecarClient sidecar, RedeployAffectedBackends target) {
        this.sidecar = sidecar;
        sites = target.services().stream()
                .filter(service -> service.section().equals("http"))
                .map(ServiceJson.Service::name)
                .toList();
        judgedBefore = sites.stream()
                .filter(site -> !probe(site).outcome().equals("unknown"))
                .collect(Collectors.toSet());
    }

    /** Returns what is wrong with each site's response. It asks at most twice a second, since the application may be starting. */
    Map<String, CopiesResource.CopyTrial> faults() {
        if (next.hasPassed()) {
            Map<String, CopiesResource.CopyTrial> found = new TreeMap<>();
            sites.forEach(site -> faultOf(site).ifPresent(fault -> found.put(site, fault)));
            faults = found;
            next = Deadline.after(PAUSE);
        }
        return faults;
    }

    private Optional<CopiesResource.CopyTrial> faultOf(String site) {
        CopiesResource.CopyTrial trial = probe(site);
        boolean passed =
                trial.outcome().equals("serves") || (trial.outcome().equals("unknown") && !judgedBefore.contains(site));
        return passed ? Optional.empty() : Optional.of(trial);
    }

    private CopiesResource.CopyTrial probe(String site) {
        try {
            JsonNode response = sidecar.post("/api/v1/copies/" + SidecarClient.encode(site) + "/trials");
            return new CopiesResource.CopyTrial(
                    response.path("outcome").asText(),
                    response.path("text").asText(),
                    response.path("own_error").asBoolean());
        } catch (IOException restarting) {
            return new CopiesResource.CopyTrial("unknown", String.valueOf(restarting.getMessage()), false);
        }
    }
}
