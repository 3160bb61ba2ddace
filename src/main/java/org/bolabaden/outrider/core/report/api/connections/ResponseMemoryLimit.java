package org.bolabaden.outrider.core.report.api.connections;

import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.container.ContainerRequestFilter;
import jakarta.ws.rs.ext.Provider;

/**
 * Closes stalled connections before each response is produced, if unsent responses take too much memory. It runs on the
 * worker thread, so the limit is exceeded by at most one response for each worker.
 */
@Provider
public class ResponseMemoryLimit implements ContainerRequestFilter {
    private final ConnectionTimeouts connections;

    ResponseMemoryLimit(ConnectionTimeouts connections) {
        this.connections = connections;
    }

    @Override
    public void filter(ContainerRequestContext request) {
        connections.makeRoom();
    }
}
