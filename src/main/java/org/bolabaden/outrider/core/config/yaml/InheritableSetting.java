package org.bolabaden.outrider.core.config.yaml;

/** A value that inherits, part by part, from the same value at a more general level, such as {@code defaults}. */
public interface InheritableSetting {
    /** Returns this value with its missing parts taken from the more general value, which has the same type. */
    Object over(Object far);
}
