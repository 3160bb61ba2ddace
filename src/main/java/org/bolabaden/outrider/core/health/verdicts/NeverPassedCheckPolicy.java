package org.bolabaden.outrider.core.health.verdicts;

import java.util.Optional;
import org.bolabaden.outrider.core.config.checks.HealthCheckDefinition;
import org.bolabaden.outrider.core.health.probe.FailureReason;
import org.bolabaden.outrider.core.health.probe.ProbeResult;

/**
 * Decides how much a failed check counts against a serving backend. A check that has never passed for any backend of
 * its service may send the wrong request: another path, plain HTTP to a TLS port, a page behind a login. So it takes
 * out no backend that answers in any way, while a backend that refuses the connection is still taken out. Pure.
 *
 * @param proven whether the check, as now configured, has passed for one of the service's backends
 * @param check the check; empty if unknown
 */
record NeverPassedCheckPolicy(boolean proven, Optional<HealthCheckDefinition> check) {
    /**
     * The value for a health check that is known to be configured correctly: every failure counts against the backend.
     */
    static final NeverPassedCheckPolicy FULL = new NeverPassedCheckPolicy(true, Optional.empty());

    /** Returns true if the backend may still be serving in spite of this failure. */
    boolean excuses(ProbeResult result) {
        return !proven
                && result.failure()
                        .filter(failure -> !failure.isFromHaproxy() && (checksElsewhere() || !failure.isOfConnecting()))
                        .isPresent();
    }

    private boolean checksElsewhere() {
        return check.filter(definition -> definition instanceof HealthCheckDefinition.Exec
                        || definition.common().elsewhere())
                .isPresent();
    }

    /** Says in one line what the check asked, what came back, and what to configure instead. */
    String remedy(FailureReason failure) {
        String summary = check.map(NeverPassedCheckPolicy::request).orElse("it") + ": " + failure;
        return summary + ". Set a suitable check in services.yaml: "
                + switch (failure.kind().word()) {
                    case "status" ->
                        "\"check: {path: /…}\" with a page that answers 200, or \"check: {expect: {status: "
                                + failure.detail() + "}}\"";
                    case "response_timeout" -> "\"check: {timeout: 5s}\", or \"check: {type: tcp}\"";
                    case "protocol", "reset", "tls" ->
                        "\"url: https://…\" for a backend that speaks TLS, or \"check: {type: tcp}\"";
                    default -> "one that expects the backend's actual response, or \"check: {type: tcp}\"";
                };
    }

    private static String request(HealthCheckDefinition check) {
        return check instanceof HealthCheckDefinition.Http http
                ? http.request().toString()
                : "a check of type " + check.type();
    }
}
