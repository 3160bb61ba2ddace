package org.bolabaden.outrider.features.fleet.docker;

/**
 * What a node tells its peers of one update.
 *
 * @param number tells it from the last update of the same container, since a peer may miss the steps between
 */
public record ContainerUpdateAnnouncement(ContainerUpdatePhase phase, long number) {}
