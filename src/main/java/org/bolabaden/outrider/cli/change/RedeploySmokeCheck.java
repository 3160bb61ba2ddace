package org.bolabaden.outrider.cli.change;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.bolabaden.outrider.cli.client.SidecarClient;
import org.bolabaden.outrider.report.api.CopiesResource;
import org.bolabaden.outrider.report.api.json.ServiceJson;
import org.bolabaden.outrider.support.time.Deadline;

/**
 * Has the sidecar ask a redeployed container for the pages that it uses to verify a site. An open port does not show
 * that a release works.
 */
final class RedeploySmokeCheck {
    private static final Duration PAUSE = Duration.ofSeconds(2);

    private final SidecarClient sidecar;
    private final List<String> sites;
    private final Set<String> judgedBefore;
    private Deadline next = Deadline.after(Duration.ZERO);
    private Optional<String> fault = Optional.empty();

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

    /**
     * Returns true if the new container serves. It asks at most every two seconds, since the application may be
     * starting.
     */
    boolean passes() {
        return next.hasPassed() ? passesNow() : fault.isEmpty();
    }

    /** Asks at once. An earlier result may be of a time when the node had no container to ask. */
    boolean passesNow() {
        fault = sites.stream().flatMap(site -> faultOf(site).stream()).findFirst();
        next = Deadline.after(PAUSE);
        return fault.isEmpty();
    }

    /** Returns what was wrong with the last response. */
    Optional<String> fault() {
        return fault;
    }

    private Optional<String> faultOf(String site) {
        CopiesResource.CopyTrial trial = probe(site);
        boolean passed =
                trial.outcome().equals("serves") || (trial.outcome().equals("unknown") && !judgedBefore.contains(site));
        return passed ? Optional.empty() : Optional.of(trial.text());
    }

    private CopiesResource.CopyTrial probe(String site) {
        try {
            JsonNode response = sidecar.post("/api/v1/copies/" + SidecarClient.encode(site) + "/trials");
            return new CopiesResource.CopyTrial(
                    response.path("outcome").asText(), response.path("text").asText());
        } catch (IOException restartingOrOlder) {
            return new CopiesResource.CopyTrial("unknown", String.valueOf(restartingOrOlder.getMessage()));
        }
    }
}
