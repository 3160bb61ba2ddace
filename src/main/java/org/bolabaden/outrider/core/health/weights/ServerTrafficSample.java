package org.bolabaden.outrider.core.health.weights;

import java.util.Optional;
import org.bolabaden.outrider.core.config.values.BackendId;
import org.bolabaden.outrider.support.observe.ResponseTimes;

/**
 * A server that may get clients, and what they got from it since the controller's last step.
 *
 * @param weight as the operator has configured it
 * @param preferred true for a local server that gets all clients while it keeps up
 * @param busy true if its checks time out although it is alive
 * @param suspicion why it is on trial for requests that fail or hang
 * @param excused further errors, which are held against no server, but can prove a shift of load harmful
 * @param unanswered the requests that clients gave up or have long waited for; a late response takes one back
 * @param waiting the requests that wait for its response now; 0 if the proxy does not tell
 */
public record ServerTrafficSample(
        BackendId id,
        int weight,
        boolean preferred,
        boolean busy,
        Optional<String> suspicion,
        long answered,
        long failed,
        long excused,
        long unanswered,
        ResponseTimes times,
        long waiting) {}
