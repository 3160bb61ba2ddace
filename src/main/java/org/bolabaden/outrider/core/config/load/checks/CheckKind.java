package org.bolabaden.outrider.core.config.load.checks;

import java.util.List;
import org.bolabaden.outrider.core.config.checks.HealthCheckDefinition;
import org.bolabaden.outrider.core.config.yaml.DecodedValuesByKey;
import org.bolabaden.outrider.core.config.yaml.ErrorCollector;
import org.bolabaden.outrider.core.config.yaml.Key;

/** One kind of check: the keys that are specific to it, and how a check is built from them. */
public interface CheckKind {
    /** Returns the kind's name, which is the value of {@code type} in services.yaml. */
    String word();

    /** Returns the keys that are specific to this kind. Several kinds may share a key. */
    List<Key<?>> keys();

    /** Returns the keys that a check of this kind must have, either written or inherited. */
    default List<Key<?>> required() {
        return List.of();
    }

    /** Returns whether this kind has the key and allows the given value for it. */
    default boolean takes(Key<?> key, Object value) {
        return keys().contains(key);
    }

    /** Reports values that are valid individually but not together. Inherited values have already been merged in. */
    default void verify(DecodedValuesByKey own, ErrorCollector errors) {}

    /** Builds the check, and fills in the remaining defaults. */
    HealthCheckDefinition build(HealthCheckDefinition.Common common, DecodedValuesByKey own);
}
