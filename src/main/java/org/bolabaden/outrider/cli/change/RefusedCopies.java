package org.bolabaden.outrider.cli.change;

import java.io.IOException;
import java.util.Optional;
import java.util.function.Predicate;
import org.bolabaden.outrider.cli.client.SidecarClient;
import org.bolabaden.outrider.core.report.api.json.OverviewJson;
import org.bolabaden.outrider.support.events.CauseKind;

/** Asks the sidecar whether it keeps the clients from a container, which would otherwise seem to be absent. */
final class RefusedCopies {
    private RefusedCopies() {}

    /**
     * Describes the first refusal; empty if there is none, or the sidecar does not answer.
     *
     * @param subject gets the site's or port's name and the node, with a space between them
     */
    static Optional<String> first(SidecarClient sidecar, Predicate<String> subject) {
        try {
            return sidecar.get("/api/v1/overview", OverviewJson.class).causes().stream()
                    .filter(cause -> cause.kind() == CauseKind.SECOND_COPY && subject.test(cause.subject()))
                    .map(cause -> cause.title() + ": " + cause.why() + ". " + cause.next())
                    .findFirst();
        } catch (IOException silent) {
            return Optional.empty();
        }
    }
}
