package org.bolabaden.outrider.core.config.yaml;

/**
 * A decoded value that remembers where it was written, for errors that only show when files are put together.
 *
 * @param value the decoded value
 * @param position its position in the file
 * @param path its keys from the root, such as {@code http.bolabaden.org.aliases[0]}
 */
public record ValueWithPosition<T>(T value, SourcePosition position, String path) {}
