package org.bolabaden.outrider.traefik;

import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads Prometheus' text format 0.0.4, as far as counters need it. Pure. */
final class PrometheusText {
    // A timestamp after the sample's value is ignored.
    private static final Pattern SAMPLE = Pattern.compile("([^{ ]+)(?:\\{(.*)})?\\s*(\\S+).*");
    private static final Pattern LABEL = Pattern.compile("([^\\s,=\"]+)\\s*=\"([^\"\\\\]*+(?:\\\\.[^\"\\\\]*+)*+)\"");
    private static final Pattern ESCAPED = Pattern.compile("\\\\(.)");

    private PrometheusText() {}

    /**
     * One sample of a metric.
     *
     * @param name the metric's name
     * @param labels the labels' values by name
     * @param value may be NaN or infinite
     */
    record Sample(String name, Map<String, String> labels, double value) {
        Sample {
            labels = Map.copyOf(labels);
        }

        String label(String name) {
            return labels.getOrDefault(name, "");
        }
    }

    /**
     * Passes each sample of the named metrics to the consumer. Comments, other metrics and unreadable lines are
     * skipped.
     */
    static void read(String text, Set<String> names, Consumer<Sample> to) {
        int line = 0;
        while (line < text.length()) {
            int end = text.indexOf('\n', line);
            int stop = end < 0 ? text.length() : end;
            for (String name : names) {
                // The prefix is compared before parsing, because most lines belong to other metrics.
                if (text.startsWith(name, line)) {
                    sample(text.substring(line, stop))
                            .filter(sample -> sample.name().equals(name))
                            .ifPresent(to);
                }
            }
            line = stop + 1;
        }
    }

    private static Optional<Sample> sample(String line) {
        Matcher sample = SAMPLE.matcher(line);
        if (!sample.matches()) {
            return Optional.empty();
        }
        Map<String, String> labels = new HashMap<>();
        LABEL.matcher(Objects.requireNonNullElse(sample.group(2), ""))
                .results()
                .forEach(label -> labels.put(label.group(1), unescaped(label.group(2))));
        try {
            double value = Double.parseDouble(sample.group(3).replaceFirst("Inf$", "Infinity"));
            return Optional.of(new Sample(sample.group(1), labels, value));
        } catch (NumberFormatException notANumber) {
            return Optional.empty();
        }
    }

    private static String unescaped(String text) {
        return ESCAPED.matcher(text)
                .replaceAll(found -> found.group(1).equals("n") ? "\n" : Matcher.quoteReplacement(found.group(1)));
    }
}
