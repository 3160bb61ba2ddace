package org.bolabaden.outrider.cli.checktraefik;

import java.util.Set;

/**
 * A client that repeats one request.
 *
 * @param question the request; returns the answer as one line, and throws if there is none
 * @param answers the answers expected without Outrider
 * @param faithful true if the client always gets the same one of these answers; false if it gets all in turn
 */
record Visitor(Question question, Set<String> answers, boolean faithful) {
    Visitor {
        answers = Set.copyOf(answers);
    }

    /** Whether these are what the set-up promises without Outrider. */
    boolean expects(Set<String> seen) {
        return faithful ? seen.size() == 1 && answers.containsAll(seen) : answers.equals(seen);
    }
}
