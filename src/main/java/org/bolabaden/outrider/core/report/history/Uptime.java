package org.bolabaden.outrider.core.report.history;

import java.util.List;
import java.util.Optional;

/**
 * The uptime of a service or a node. Planned downtime and unobserved time are not counted.
 *
 * @param day the share of the last 24 hours in which it was up, in per cent; empty if nothing is known
 * @param month the share of the last 30 days
 * @param year the share of the last 365 days
 * @param hours a letter for each of the last 24 hours, the oldest first: {@code u} up, {@code p} partly down, {@code d}
 *     down, {@code -} unknown
 * @param responseMicros the average time of its responses, or else of its checks, in each of these hours; -1 if unknown
 */
public record Uptime(
        Optional<Double> day,
        Optional<Double> month,
        Optional<Double> year,
        String hours,
        List<Integer> responseMicros) {}
