package org.bolabaden.outrider.support.observe;

import java.nio.charset.StandardCharsets;
import java.util.function.BiConsumer;
import java.util.stream.Stream;

/**
 * Labels that many series share, such as those of one backend: escaped and encoded for Prometheus' text format once.
 * Immutable.
 */
public final class PrometheusLabelSet {
    private final String[] namesAndValues;
    private final byte[] text;

    private PrometheusLabelSet(String... namesAndValues) {
        this.namesAndValues = namesAndValues;
        StringBuilder line = new StringBuilder();
        for (int i = 0; i < namesAndValues.length; i += 2) {
            line.append(i == 0 ? "" : ",").append(namesAndValues[i]).append("=\"");
            escape(namesAndValues[i + 1], line);
            line.append('"');
        }
        text = line.toString().getBytes(StandardCharsets.UTF_8);
    }

    /** The label of a service. */
    public static PrometheusLabelSet ofService(String service) {
        return new PrometheusLabelSet("service", service);
    }

    /**
     * The labels of a backend.
     *
     * @param backend its address, {@code host:port}
     */
    public static PrometheusLabelSet ofBackend(String service, String backend, String node) {
        return new PrometheusLabelSet("service", service, "backend", backend, "node", node);
    }

    /** Returns a copy with a further label. */
    public PrometheusLabelSet and(String name, String value) {
        return new PrometheusLabelSet(
                Stream.concat(Stream.of(namesAndValues), Stream.of(name, value)).toArray(String[]::new));
    }

    /** Passes each label's name and value to the consumer, in order. */
    public void forEach(BiConsumer<String, String> consumer) {
        for (int i = 0; i < namesAndValues.length; i += 2) {
            consumer.accept(namesAndValues[i], namesAndValues[i + 1]);
        }
    }

    /** Returns the encoded labels, without braces. The caller must not change the array. */
    byte[] text() {
        return text;
    }

    /** Appends a label value, escaped for Prometheus' text format. */
    static void escape(String value, StringBuilder to) {
        for (int i = 0; i < value.length(); i++) {
            char next = value.charAt(i);
            switch (next) {
                case '"' -> to.append("\\\"");
                case '\\' -> to.append("\\\\");
                case '\n' -> to.append("\\n");
                default -> to.append(next);
            }
        }
    }
}
