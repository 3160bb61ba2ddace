package org.bolabaden.outrider.features.fleet.docker.services;

import org.bolabaden.outrider.support.events.Cause;
import org.bolabaden.outrider.support.events.CauseKind;

/** Running containers whose label {@code outrider.tcp} asks for a port or a name that they do not get. */
public sealed interface TcpLabelConflict {
    /** Returns the cause for the overview. */
    Cause cause();

    /** A program on this node listens at the port, so only the other nodes serve the service. */
    record ByProgram(String service, int port) implements TcpLabelConflict {
        @Override
        public Cause cause() {
            return Cause.ofService(
                    CauseKind.HELD_PORT,
                    service,
                    service + " is not served on this node",
                    "port " + port
                            + " is in use by another program on this node; Outrider does not take the port"
                            + " automatically, even after that program stops",
                    "Stop the program that 'sudo ss -ltnp sport = :" + port
                            + "' names and run 'outrider render --force', or choose another port in outrider.tcp.");
        }
    }

    /**
     * Another service has the port or the name, so no node serves the containers.
     *
     * @param containers their name, project and nodes
     */
    record ByService(String containers, int port, String reason) implements TcpLabelConflict {
        @Override
        public Cause cause() {
            return Cause.of(
                    CauseKind.TAKEN_PORT,
                    containers + " " + port,
                    containers + " is not served at port " + port,
                    reason,
                    "Give this service another name, or another port with the label"
                            + " outrider.tcp=OTHER_PORT:CONTAINER_PORT. If both are copies of one application,"
                            + " give both Compose projects the same 'name:'.");
        }
    }
}
