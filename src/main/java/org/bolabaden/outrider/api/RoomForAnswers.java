package org.bolabaden.outrider.api;

import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.container.ContainerRequestFilter;
import jakarta.ws.rs.ext.Provider;

/**
 * Makes room for unsent responses on the worker that is about to produce one. So the limit is exceeded by at most one
 * response for each worker.
 */
@Provider
public class RoomForAnswers implements ContainerRequestFilter {
    private final ConnectionLimit connections;

    RoomForAnswers(ConnectionLimit connections) {
        this.connections = connections;
    }

    @Override
    public void filter(ContainerRequestContext request) {
        connections.makeRoom();
    }
}
