/**
 * Compares a HAProxy that has Outrider beside it with the same HAProxy alone. A seed gives a {@code Scenario}, a
 * {@code Round} plays it with real programs, and each {@code Rule} judges the {@code History} of each backend. Only an
 * {@code Allowed} difference may pass. All times are seconds since the first request of the round.
 */
package org.bolabaden.outrider.alone;
