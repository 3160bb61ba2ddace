package org.bolabaden.outrider.core.report.api;

import jakarta.enterprise.context.ApplicationScoped;
import java.util.Map;
import java.util.Optional;
import org.bolabaden.outrider.core.config.Registry;
import org.bolabaden.outrider.core.config.running.RegistryReloader;
import org.bolabaden.outrider.core.config.running.RunningConfiguration;
import org.bolabaden.outrider.core.haproxy.LocalHaproxy;
import org.bolabaden.outrider.core.health.verdicts.HealthTracker;
import org.bolabaden.outrider.core.health.verdicts.SuspectedPartition;
import org.bolabaden.outrider.core.report.api.json.StatusJson;
import org.bolabaden.outrider.support.observe.ThreadHealth;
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
    private final RunningConfiguration configuration;
    private final RegistryReloader reloader;
    private final HealthTracker healthTracker;
    private final LocalHaproxy localHaproxy;
    private final ThreadHealth threadHealth;
    private final StatusJson statusJson;

    SidecarHealthChecks(
            RegistryReloader reloader,
            HealthTracker healthTracker,
            LocalHaproxy localHaproxy,
            ThreadHealth threadHealth,
            StatusJson statusJson,
            RunningConfiguration configuration) {
        this.configuration = configuration;
        this.reloader = reloader;
        this.healthTracker = healthTracker;
        this.localHaproxy = localHaproxy;
        this.threadHealth = threadHealth;
        this.statusJson = statusJson;
    }

    @Liveness
    HealthCheck probing() {
        return () -> HealthCheckResponse.named("probes")
                .status(threadHealth.isChecking())
                .build();
    }

    @Liveness
    HealthCheck threads() {
        return () -> {
            Map<String, String> faults = threadHealth.faults();
            HealthCheckResponseBuilder response =
                    HealthCheckResponse.named("threads").status(faults.isEmpty());
            faults.forEach(response::withData);
            return response.build();
        };
    }

    @Readiness
    HealthCheck registry() {
        return () -> HealthCheckResponse.named("registry")
                .status(loaded() && !statusJson.isRemoved())
                .withData("version", configuration.services().version())
                .withData("last_good", reloader.error().isPresent())
                .withData("error", unlessLocked(reloader.error()))
                .build();
    }

    @Readiness
    HealthCheck haproxy() {
        return () -> {
            boolean configured = configuration.settings().haproxy().socket().isPresent();
            return HealthCheckResponse.named("haproxy")
                    .status(!configured || localHaproxy.actual().isPresent())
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
                .withData("isolated", healthTracker.isolation().isPresent())
                .withData("reason", unlessLocked(healthTracker.isolation().map(SuspectedPartition::reason)))
                .build();
    }

    /** Reports the state of the outputs. The check always passes, because the last good files keep serving. */
    @Readiness
    HealthCheck outputs() {
        return () -> {
            HealthCheckResponseBuilder response =
                    HealthCheckResponse.named("outputs").up();
            statusJson.outputs().forEach(output -> response.withData(output.output(), output.state()));
            return response.build();
        };
    }

    @Startup
    HealthCheck started() {
        return () -> HealthCheckResponse.named("started").status(loaded()).build();
    }

    /** These checks need no token, so where reading needs one, they leave out texts that name services and nodes. */
    private String unlessLocked(Optional<String> text) {
        return text.filter(_ -> configuration.settings().api().readTokenFile().isEmpty())
                .orElse("");
    }

    private boolean loaded() {
        return !configuration.services().version().equals(Registry.EMPTY.version());
    }
}
