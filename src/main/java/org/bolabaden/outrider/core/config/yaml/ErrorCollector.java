package org.bolabaden.outrider.core.config.yaml;

import java.util.ArrayList;
import java.util.List;
import org.bolabaden.outrider.support.observe.PrintableText;

/** Collects the errors of one load, so that a user sees all of them at once. It is not thread-safe. */
public final class ErrorCollector {
    // The number of errors is limited: no user reads more, and a hostile file must not fill the memory.
    private static final int MAX_ERRORS = 500;
    private static final int MAX_MESSAGE = 600;

    private final List<ConfigurationError> errors = new ArrayList<>();

    public void add(SourcePosition position, String message) {
        if (errors.size() > MAX_ERRORS) {
            return;
        }
        String text = errors.size() == MAX_ERRORS
                ? "too many errors, the rest is not shown"
                : oneLine(YamlDecodeCursor.shown(message));
        errors.add(new ConfigurationError(position.file(), position.line(), position.column(), text));
    }

    public void add(ValueWithPosition<?> at, String message) {
        add(at.position(), at.path() + ": " + message);
    }

    public void addAll(ErrorCollector others) {
        others.errors.forEach(
                error -> add(new SourcePosition(error.file(), error.line(), error.column()), error.message()));
    }

    public boolean none() {
        return errors.isEmpty();
    }

    public List<ConfigurationError> sorted() {
        return errors.stream().distinct().sorted().toList();
    }

    public void throwIfAny() throws ConfigurationException {
        if (!none()) {
            throw new ConfigurationException(sorted());
        }
    }

    private static String oneLine(String message) {
        String visible = PrintableText.text(message);
        return visible.length() <= MAX_MESSAGE ? visible : PrintableText.beginning(visible, MAX_MESSAGE) + "…";
    }
}
