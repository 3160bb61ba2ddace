package org.bolabaden.outrider.support.events;

import java.time.Instant;

/**
 * An event with its sequence number and time.
 *
 * @param id counts up in this process, from 1
 * @param at when it was emitted
 * @param event what happened
 */
public record RecordedEvent(long id, Instant at, Event event) {}
