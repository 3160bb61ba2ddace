package org.bolabaden.outrider.core.config.yaml;

import java.util.List;
import java.util.stream.Collectors;

/** Thrown when a user's file cannot be used; carries every error that was found, in the order of the files. */
public final class ConfigurationException extends Exception {
    private static final long serialVersionUID = 1L;

    private final transient List<ConfigurationError> errors;

    /** Creates the exception from a list of at least one error. */
    public ConfigurationException(List<ConfigurationError> errors) {
        super(errors.stream().map(ConfigurationError::toString).collect(Collectors.joining("\n")));
        this.errors = errors.stream().sorted().toList();
    }

    /** The errors, sorted by file, line and column. */
    public List<ConfigurationError> errors() {
        return errors;
    }
}
