/**
 * Each host without Outrider is the oracle for who may enter. A stranger gets nothing through the fleet that the
 * container's own host would refuse him, or that no owner has published. An application sees his own address.
 * No client is refused unless a rule gives the reason, and the status tells of a published site that refuses a stranger.
 *
 * <p>{@code Sites} draws, {@code ExposedFleet} runs the programs, {@code Rules} judges, and {@code ExposureOracle} runs
 * the rounds. No class here asks Outrider what is right.
 */
package org.bolabaden.outrider.oracle.exposure;
