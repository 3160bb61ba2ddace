package org.bolabaden.outrider.support.observe;

/**
 * Receives the series of backends and services, family by family, as they are produced. Every other metric is a
 * Micrometer meter.
 *
 * <p>Only one thread may use it. A sample is written by {@code sample(…)}, then its labels, then {@code is(…)}.
 */
public interface MetricsWriter {
    /** The Prometheus type of a metric family. */
    enum MetricType {
        COUNTER("counter"),
        GAUGE("gauge"),
        /** A Prometheus summary of a sum and a count, written as {@code NAME_sum} and {@code NAME_count}. */
        SUMMARY("summary");

        private final String word;

        MetricType(String word) {
            this.word = word;
        }

        /** Returns the type's name in Prometheus' text format. */
        public String word() {
            return word;
        }
    }

    /** A stage that has series to write. */
    @FunctionalInterface
    interface Source {
        /**
         * Writes all of its series, family by family.
         *
         * @throws java.io.UncheckedIOException when the reader has gone
         */
        void write(MetricsWriter out);
    }

    /**
     * Begins a family; its samples follow.
     *
     * @param name as the samples have it, a counter's with {@code _total}
     * @param help one line
     */
    void family(String name, MetricType type, String help);

    /** Begins a family of gauges, whose values can rise and fall. */
    default void gauge(String name, String help) {
        family(name, MetricType.GAUGE, help);
    }

    /** Begins a metric family of counters, whose values only grow. */
    default void counter(String name, String help) {
        family(name, MetricType.COUNTER, help);
    }

    /** Begins a sample of the family. */
    MetricsWriter sample();

    /** Begins a sample whose name is the family's plus a suffix, such as {@code _sum}. */
    MetricsWriter sample(String ending);

    /** Adds shared labels as the first labels of the sample. */
    MetricsWriter labels(PrometheusLabelSet shared);

    /** Adds a label to the sample, and escapes the characters that the format reserves. */
    MetricsWriter label(String name, String value);

    /** Ends the sample with a whole number. */
    void is(long value);

    /** Ends the sample with any number. */
    void is(double value);
}
