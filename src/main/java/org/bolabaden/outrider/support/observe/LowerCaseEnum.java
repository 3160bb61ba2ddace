package org.bolabaden.outrider.support.observe;

import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * An enum whose constants appear by their lower-case names in the API, files, events and metrics. Renaming a constant
 * is therefore a breaking change.
 */
public interface LowerCaseEnum {
    /** The constant's name. */
    String name();

    /** Returns the constant's name in lower case. */
    default String word() {
        return name().toLowerCase(Locale.ROOT);
    }

    /**
     * Returns the constant with the given lower-case name. It is empty for an unknown name, such as one from a later
     * release.
     */
    static <E extends LowerCaseEnum> Optional<E> of(E[] constants, String word) {
        return Stream.of(constants).filter(one -> one.word().equals(word)).findFirst();
    }
}
