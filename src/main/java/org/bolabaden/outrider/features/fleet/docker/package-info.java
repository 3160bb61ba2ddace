/**
 * Reads containers and their labels, from Compose files and from Docker. In come files, which Docker Compose resolves
 * if it is installed, or the responses of Docker's socket; out go containers as values. The sidecar asks Docker for a
 * list and for events, and never for anything that changes something or shows a container's environment.
 * Only a command uses {@code DockerInspection}.
 */
@NullMarked
package org.bolabaden.outrider.features.fleet.docker;

import org.jspecify.annotations.NullMarked;
