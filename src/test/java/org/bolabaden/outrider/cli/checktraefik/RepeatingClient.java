package org.bolabaden.outrider.cli.checktraefik;

import java.util.Set;

/**
 * A client that repeats one request.
 *
 * @param request the request; returns the response as one line, and throws if there is none
 * @param responses the responses expected without Outrider
 * @param faithful true if the client always gets the same one of these responses; false if it gets all in turn
 */
record RepeatingClient(RepeatedRequest request, Set<String> responses, boolean faithful) {
    RepeatingClient {
        responses = Set.copyOf(responses);
    }

    /** Whether these are what the set-up promises without Outrider. */
    boolean expects(Set<String> seen) {
        return faithful ? seen.size() == 1 && responses.containsAll(seen) : responses.equals(seen);
    }
}
