package org.bolabaden.outrider.features.frontdoor.checks;

import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.health.outliers.SiteWideErrorRate;
import org.bolabaden.outrider.core.report.overview.PathObservation;
import org.bolabaden.outrider.support.events.Cause;
import org.bolabaden.outrider.support.events.RequestPathStep;

/** Says what to do about a request that was not answered well. It guesses no cause. */
final class FailedProbeRemedies {

    private FailedProbeRemedies() {}

    static String ofFailure(RequestPath path) {
        if (path.is(RequestPath.Trait.HAND_WRITTEN)) {
            return "Look at the last change to haproxy.cfg and at the servers' logs, since this route worked before. If the service has moved on purpose, its next client request clears"
                    + " this warning.";
        }
        return "Read the logs of " + path.proxy() + " and of the application, and test each address in the"
                + " request path from "
                + path.proxy() + "'s network.";
    }

    static PathObservation ofMiddleware(RequestPath path, PathObservation failure) {
        return failure.marked(Stream.concat(failure.marks().stream(), Stream.of(Cause.Mark.MIDDLEWARE))
                        .collect(Collectors.toSet()))
                .with(
                        failure.result(),
                        failure.step(),
                        "its middleware "
                                + String.join(
                                        " or ",
                                        path.application().accessControl().deciding()) + " fails: " + failure.seen()
                                + ", although the container answers",
                        "Read the logs of Traefik, and of the bouncer or auth server that the middleware asks.");
    }

    static PathObservation ofLostClients(RequestPath path) {
        return path.known()
                .with(
                        path.isPort() ? PathObservation.Result.PARTLY_FAILED : PathObservation.Result.FAILED,
                        RequestPathStep.CONTAINER,
                        path.isPort()
                                ? "the server takes connections, but clients keep sending data and get none back"
                                : "several requests in a row have failed, and none has succeeded since",
                        "Check that the application still answers, and read its log. The next successful request clears this.")
                .met();
    }

    /** Pages that hang look like long polls, so they raise no alert. */
    static PathObservation ofUnanswered(RequestPath path) {
        return path.known()
                .with(
                        PathObservation.Result.UNVERIFIED,
                        RequestPathStep.CONTAINER,
                        "its probe is answered, but the latest clients all left without a response",
                        "Unless those requests are long polls, open a page of the site, and read the application's log.");
    }

    static PathObservation ofErrors(RequestPath path, SiteWideErrorRate errors) {
        return path.known()
                .with(
                        PathObservation.Result.ERRORS,
                        RequestPathStep.CONTAINER,
                        "its checks pass, but " + errors.text(),
                        "Look at the application's log, and at what it depends on, such as its database.")
                .met();
    }

    static String toVerify(RequestPath path, FrontDoorResult result) {
        if (result.hadNoConnection()) {
            return "If " + path.proxy()
                    + " listens in a separate network namespace, run Outrider in the same one,"
                    + " for example with 'network_mode: host' for both.";
        }
        if (result.kind() == FrontDoorResult.Kind.UNREADABLE) {
            return "Open the site in a browser. To have it verified, shorten its headers, or add X25519 to the curvePreferences of its TLS options.";
        }
        if (path.known().host().isEmpty()) {
            return "Connect with the service's own client, and read the server's log if that fails too.";
        }
        if (path.is(RequestPath.Trait.HAND_WRITTEN)) {
            return "Set 'hosts: [NAME]' in services.yaml to the name that clients use, so that Outrider probes it. The next client request verifies the route too.";
        }
        return "If clients get the same response, read the application's log. Otherwise name a page that"
                + " works, by the label 'outrider.check=/PAGE'"
                + " or by 'check: {path: /PAGE}' in services.yaml. 'outrider.check=off' disables the probes.";
    }
}
