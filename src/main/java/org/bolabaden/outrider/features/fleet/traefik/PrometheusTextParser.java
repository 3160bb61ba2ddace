package org.bolabaden.outrider.features.fleet.traefik;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.bolabaden.outrider.support.observe.KeyedMemoizer;
import org.bolabaden.outrider.support.observe.ValueDeduplicator;

/** Reads Prometheus' text format 0.0.4, as far as counters need it. Pure. */
final class PrometheusTextParser {
    // A timestamp after the sample's value is ignored.
    private static final Pattern SAMPLE = Pattern.compile("([^{\\s]++)(?:\\{(.*)})?\\s*+(\\S++).*", Pattern.DOTALL);
    // The lookbehind lets a match begin only at the start of a label's name. Without it, a long word without a value
    // would take quadratic time.
    private static final Pattern LABEL =
            Pattern.compile("(?<![^\\s,=\"])([^\\s,=\"]++)\\s*+=\"([^\"\\\\]*+(?:\\\\.[^\"\\\\]*+)*+)\"");
    private static final Pattern ESCAPED = Pattern.compile("\\\\(.)");
    private static final ValueDeduplicator<String> TEXTS = new ValueDeduplicator<>();

    private PrometheusTextParser() {}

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
        samples(text, names, new KeyedMemoizer<>()).forEach(to);
    }

    /** Returns the same samples, and parses only the lines that the last page did not have. */
    static List<Sample> samples(String text, Set<String> names, KeyedMemoizer<String, Optional<Sample>> last) {
        List<Sample> samples = new ArrayList<>();
        last.begin(List.of(names));
        for (String line : lines(text, names)) {
            last.of(line, line, () -> sample(line).filter(sample -> names.contains(sample.name())))
                    .ifPresent(samples::add);
        }
        return samples;
    }

    /** Returns the lines of a Prometheus metrics page that begin with one of the given metric names. */
    private static List<String> lines(String text, Set<String> names) {
        List<String> lines = new ArrayList<>();
        String[] prefixes = names.toArray(String[]::new);
        int line = 0;
        while (line < text.length()) {
            int end = text.indexOf('\n', line);
            int stop = end < 0 ? text.length() : end;
            for (String name : prefixes) {
                if (text.startsWith(name, line)) {
                    lines.add(text.substring(line, stop));
                    break;
                }
            }
            line = stop + 1;
        }
        return lines;
    }

    private static Optional<Sample> sample(String line) {
        Matcher sample = SAMPLE.matcher(line);
        if (!sample.matches()) {
            return Optional.empty();
        }
        Map<String, String> labels = new HashMap<>();
        LABEL.matcher(Objects.requireNonNullElse(sample.group(2), ""))
                .results()
                .forEach(label -> labels.put(TEXTS.of(label.group(1)), TEXTS.of(unescaped(label.group(2)))));
        String number = sample.group(3);
        try {
            double value = Double.parseDouble(number.endsWith("Inf") ? number + "inity" : number);
            return Optional.of(new Sample(TEXTS.of(sample.group(1)), labels, value));
        } catch (NumberFormatException notANumber) {
            return Optional.empty();
        }
    }

    private static String unescaped(String text) {
        return text.indexOf('\\') < 0
                ? text
                : ESCAPED.matcher(text)
                        .replaceAll(
                                found -> found.group(1).equals("n") ? "\n" : Matcher.quoteReplacement(found.group(1)));
    }
}
