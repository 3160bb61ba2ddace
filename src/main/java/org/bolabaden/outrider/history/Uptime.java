package org.bolabaden.outrider.history;

import java.util.List;
import java.util.Optional;

/**
 * How a service or a node has been. Time in which it was out as planned, or nobody looked, counts for nothing.
 *
 * @param day the share of the last 24 hours in which it was up, in per cent; absent: nothing is known
 * @param month of 30 days
 * @param year of 365 days
 * @param hours a letter for each of the last 24, the oldest first: {@code u} up, {@code p} partly down, {@code d} down, {@code -} unknown
 * @param responseMicros how long its checks took in each of them on average; -1: unknown
 */
public record Uptime(
        Optional<Double> day,
        Optional<Double> month,
        Optional<Double> year,
        String hours,
        List<Integer> responseMicros) {}
