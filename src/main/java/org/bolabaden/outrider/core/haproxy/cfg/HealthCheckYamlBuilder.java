package org.bolabaden.outrider.core.haproxy.cfg;

import com.fasterxml.jackson.databind.node.ObjectNode;

/** Takes a backend's check while it is converted into the keys of services.yaml. */
public interface HealthCheckYamlBuilder {
    /** Returns the mapping under a key of the service, and creates it if needed. */
    ObjectNode mapping(String key);

    /** Records that the check looks for Redis' primary. */
    void findPrimaryByRole();

    /** Records what the user has to add before the check can pass. */
    void note(String text);

    /** Records a part of the check that is left out. */
    void lacks(String what);

    /** Records a line that is not understood. */
    void close(String what);

    static boolean maybeSecret(String header) {
        return header.matches("(?i).*(auth|token|secret|key|cookie|password).*");
    }
}
