package org.bolabaden.outrider.fleet.traefik.model;

import java.util.Map;
import org.bolabaden.outrider.config.registry.settings.TraefikVersion;

/** The type that a value of Traefik's dynamic configuration must have. */
public sealed interface Shape {
    /**
     * A mapping whose keys are known.
     *
     * @param keys in lower case: Traefik does not tell the cases apart
     * @param mayBeEmpty whether it may be {@code {}} or {@code true}: any other that is empty makes Traefik refuse the file
     */
    record Mapping(Map<String, Shape> keys, boolean mayBeEmpty) implements Shape {
        /** Returns a copy of this shape that allows an empty mapping. */
        public Mapping orEmpty() {
            return new Mapping(keys, true);
        }
    }

    /** A mapping whose keys are names that the user chooses. */
    record Named(Shape each) implements Shape {}

    /** A list of mappings. */
    record Many(Mapping each) implements Shape {}

    /** The shape of a key that was added in a release of Traefik. Earlier releases do not know the key. */
    record Since(TraefikVersion release, Shape shape) implements Shape {}

    /** Any value is allowed, such as the settings of a plugin. */
    record Any() implements Shape {}

    /** A scalar value, or a list of texts. */
    enum Plain implements Shape {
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
