/**
 * One Traefik is the oracle for a fleet. Generated containers are all given to one Traefik, and spread over three
 * nodes; the same requests go to the one and to each of the three. No node may serve a request that the one refuses,
 * and by the PROXY hop every response has to be the same, unless {@code discovered} says that the route stays local.
 *
 * <p>{@code SetUps} and {@code Installation} generate, {@code ComparedFleet} runs the programs, {@code Comparison} asks
 * and judges, {@code Shrinker} makes a failure small, and {@code Trial} is the file that replays it.
 */
package org.bolabaden.outrider.oracle;
