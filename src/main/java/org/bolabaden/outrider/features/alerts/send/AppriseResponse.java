package org.bolabaden.outrider.features.alerts.send;

import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.bolabaden.outrider.support.http.VertxHttpClient;

/**
 * What a response of the Apprise API means. It answers 424 if any of its targets failed, and only the log in the
 * response tells whether another target took the message.
 */
final class AppriseResponse {
    /** Asks for a log that names the targets that took the message, whatever the server's own level is. */
    static final Map<String, String> LOG_LEVEL = Map.of("X-Apprise-Log-Level", "info");

    // An entry is ["LEVEL", "TIME", "TEXT"]. The response may be cut off, so it is not read as JSON.
    private static final Pattern SENT = Pattern.compile("\\[\"INFO\", ?\"[^\"]*\", ?\"Sent ");

    private AppriseResponse() {}

    /** Returns the outcome if the status alone does not tell it. */
    static Optional<DeliveryOutcome> judge(VertxHttpClient.Response response) {
        if (response.status() == 204) {
            return Optional.of(DeliveryOutcome.Failed.refused("Apprise has no URLs under the configuration key"
                    + " in this receiver's URL: add them in Apprise, or correct the receiver's 'url' in watcher.yaml"));
        }
        return response.status() == 424 && SENT.matcher(response.body()).find()
                ? Optional.of(new DeliveryOutcome.PartlyDelivered(
                        "Apprise reached only some of its targets (HTTP 424): Apprise's log names those that failed"))
                : Optional.empty();
    }
}
