package org.bolabaden.outrider.features.fleet.traefik.model;

import java.util.Map;
import org.bolabaden.outrider.core.config.settings.TraefikVersion;

/** The type that a value of Traefik's dynamic configuration must have. */
public sealed interface ConfigValueType {
    /**
     * A mapping whose keys are known.
     *
     * @param keys in lower case: Traefik does not tell the cases apart
     * @param mayBeEmpty whether it may be {@code {}} or {@code true}: any other that is empty makes Traefik refuse the
     *     file
     */
    record Mapping(Map<String, ConfigValueType> keys, boolean mayBeEmpty) implements ConfigValueType {
        /** Returns a copy of this type that allows an empty mapping. */
        public Mapping orEmpty() {
            return new Mapping(keys, true);
        }
    }

    /** A mapping whose keys are names that the user chooses. */
    record Named(ConfigValueType each) implements ConfigValueType {}

    /** A list of mappings. */
    record Many(Mapping each) implements ConfigValueType {}

    /** The type of a key that was added in a release of Traefik. Earlier releases do not know the key. */
    record Since(TraefikVersion release, ConfigValueType type) implements ConfigValueType {}

    /** Any value is allowed, such as the settings of a plugin. */
    record Any() implements ConfigValueType {}

    /** A scalar value, or a list of texts. */
    enum Plain implements ConfigValueType {
        TEXT("text"),
        TEXTS("a list of strings"),
        WHOLE("a whole number"),
        TRUTH("true or false"),
        DURATION("a duration such as 500ms or 1m30s");

        private final String noun;

        Plain(String noun) {
            this.noun = noun;
        }

        public String noun() {
            return noun;
        }
    }
}
