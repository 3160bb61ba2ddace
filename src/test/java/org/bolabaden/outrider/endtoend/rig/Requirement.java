package org.bolabaden.outrider.endtoend.rig;

import org.junit.jupiter.api.Assumptions;

/** What a test needs of the machine. Without it the test is skipped; with {@code CI=true} it fails. */
final class Requirement {
    private Requirement() {}

    static void require(boolean met, String reason) {
        if (!met && "true".equals(System.getenv("CI"))) {
            throw new IllegalStateException(reason);
        }
        Assumptions.assumeTrue(met, reason);
    }
}
