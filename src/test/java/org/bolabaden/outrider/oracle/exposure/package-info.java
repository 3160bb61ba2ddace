/**
 * Each host without Outrider is the oracle for who may enter. A stranger gets nothing through the fleet that the
 * container's own host would refuse him, or that he could not reach without the fleet. And no client is refused unless
 * a rule gives the reason.
 *
 * <p>{@code Sites} draws, {@code ExposedFleet} runs the programs, {@code Rules} judges, and {@code ExposureOracle} runs
 * the rounds. No class here asks Outrider what is right.
 */
package org.bolabaden.outrider.oracle.exposure;
