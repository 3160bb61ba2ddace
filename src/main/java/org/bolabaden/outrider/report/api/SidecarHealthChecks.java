package org.bolabaden.outrider.report.api;

import jakarta.enterprise.context.ApplicationScoped;
import java.util.Map;
import java.util.Optional;
import org.bolabaden.outrider.config.registry.Registry;
import org.bolabaden.outrider.health.verdicts.SuspectedPartition;
import org.bolabaden.outrider.report.api.json.StatusJson;
import org.bolabaden.outrider.report.stages.Stages;
import org.eclipse.microprofile.health.HealthCheck;
import org.eclipse.microprofile.health.HealthCheckResponse;
import org.eclipse.microprofile.health.HealthCheckResponseBuilder;
import org.eclipse.microprofile.health.Liveness;
import org.eclipse.microprofile.health.Readiness;
import org.eclipse.microprofile.health.Startup;

/**
 * The health checks for orchestrators. Live means that the probe loop and the threads that act on its verdicts run.
 * Ready means that a registry is loaded, that the fleet has not removed this node, and that HAProxy answers, if there
 * is one. Started means that the first registry was loaded.
 */
@ApplicationScoped
class SidecarHealthChecks {
    private final Stages stages;

    SidecarHealthChecks(Stages stages) {
        this.stages = stages;
    }

    @Liveness
    HealthCheck probing() {
        return () -> HealthCheckResponse.named("probes")
                .status(stages.checkDeduplicator().isChecking())
                .build();
    }

    @Liveness
    HealthCheck threads() {
        return () -> {
            Map<String, String> faults = stages.faults();
            HealthCheckResponseBuilder response =
                    HealthCheckResponse.named("threads").status(faults.isEmpty());
            faults.forEach(response::withData);
            return response.build();
        };
    }

    @Readiness
    HealthCheck registry() {
        return () -> HealthCheckResponse.named("registry")
                .status(loaded() && !stages.peers().membership().isRemoved())
                .withData("version", stages.services().version())
                .withData("last_good", stages.registry().error().isPresent())
                .withData("error", unlessLocked(stages.registry().error()))
                .build();
    }

    @Readiness
    HealthCheck haproxy() {
        return () -> {
            boolean configured = stages.settings().haproxy().socket().isPresent();
            return HealthCheckResponse.named("haproxy")
                    .status(!configured || stages.actual().isPresent())
                    .withData("configured", configured)
                    .build();
        };
    }

    /**
     * Reports whether the node seems cut off. The check always passes, because an isolated node keeps serving what it
     * has.
     */
    @Readiness
    HealthCheck network() {
        return () -> HealthCheckResponse.named("network")
                .up()
                .withData("isolated", stages.health().isolation().isPresent())
                .withData("reason", unlessLocked(stages.health().isolation().map(SuspectedPartition::reason)))
                .build();
    }

    /** Reports the state of the outputs. The check always passes, because the last good files keep serving. */
    @Readiness
    HealthCheck outputs() {
        return () -> {
            HealthCheckResponseBuilder response =
                    HealthCheckResponse.named("outputs").up();
            StatusJson.outputs(stages.outputs().statuses())
                    .forEach(output -> response.withData(output.output(), output.state()));
            return response.build();
        };
    }

    @Startup
    HealthCheck started() {
        return () -> HealthCheckResponse.named("started").status(loaded()).build();
    }

    /** These checks need no token, so where reading needs one, they leave out texts that name services and nodes. */
    private String unlessLocked(Optional<String> text) {
        return text.filter(_ -> stages.settings().api().readTokenFile().isEmpty())
                .orElse("");
    }

    private boolean loaded() {
        return !stages.services().version().equals(Registry.EMPTY.version());
    }
}
