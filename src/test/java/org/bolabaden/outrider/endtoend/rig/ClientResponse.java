package org.bolabaden.outrider.endtoend.rig;

import java.util.Map;

/**
 * What a client got.
 *
 * @param status 0 where no response came; the body then names the error
 * @param headers by names in lower case
 */
public record ClientResponse(int status, Map<String, String> headers, String body) {
    /** Whether a container's application answered. */
    public boolean reachedContainer() {
        return body.startsWith("container=");
    }

    /**
     * Returns a field that the application echoed: container, node, method, path, or a header in lower case. Empty if
     * it is missing.
     */
    public String seen(String name) {
        return body.lines()
                .filter(line -> line.startsWith(name + "="))
                .map(line -> line.substring(name.length() + 1))
                .findFirst()
                .orElse("");
    }

    public String container() {
        return seen("container");
    }

    @Override
    public String toString() {
        return status + " " + body.strip().replace("\n", "; ");
    }
}
