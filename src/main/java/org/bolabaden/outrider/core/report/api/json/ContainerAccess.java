package org.bolabaden.outrider.core.report.api.json;

import io.quarkus.runtime.annotations.RegisterForReflection;
import java.util.List;

/**
 * How a container on this node reaches a tcp service, as JSON. This is public API: change it only on purpose.
 *
 * @param address the host and port that the application connects to
 * @param compose the line for the application's service in its Compose file
 * @param dockerRun the same as an option of {@code docker run}
 * @param faults what keeps that from working on this node
 */
@RegisterForReflection
public record ContainerAccess(String address, String compose, String dockerRun, List<Fault> faults) {
    /** A reason why containers get no connection, and its remedy. */
    public record Fault(String why, String next) {}
}
