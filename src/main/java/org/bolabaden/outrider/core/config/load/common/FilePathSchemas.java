package org.bolabaden.outrider.core.config.load.common;

import java.nio.file.Path;
import java.util.Optional;
import org.bolabaden.outrider.core.config.yaml.ErrorHints;
import org.bolabaden.outrider.core.config.yaml.Key;
import org.bolabaden.outrider.core.config.yaml.ScalarSchema;
import org.bolabaden.outrider.core.config.yaml.Schema;

/** The schemas of keys whose value is a file's path. */
public final class FilePathSchemas {
    private static final int MAX_LENGTH = 4096;

    /** Accepts any path, and leaves it as it is written. */
    public static final ScalarSchema<Path> WRITTEN = ScalarSchema.text(
                    "a file's path",
                    "a path of 1 to " + MAX_LENGTH + " characters",
                    text -> Optional.of(text)
                            .filter(t -> !t.isBlank() && t.length() <= MAX_LENGTH && !ErrorHints.isForeignPath(t))
                            .map(Path::of),
                    schema -> schema.put("minLength", 1).put("maxLength", MAX_LENGTH))
            .hinting(ErrorHints::path);

    /** Accepts any path, and resolves a relative one against the configuration directory. */
    public static final Schema<Path> SCHEMA = resolved(WRITTEN);

    /** Accepts only a path that can be written without quotes into a proxy's configuration. */
    public static final Schema<Path> PLAIN_SCHEMA = resolved(ScalarSchemas.matching(
                    "a path that is safe to write into a proxy's configuration",
                    "letters, digits and any of / . _ - + @ : , =",
                    "[A-Za-z0-9/._+@:,=-]{1,1024}")
            .onlyIf(text -> !ErrorHints.isForeignPath(text))
            .hinting(ErrorHints::path)
            .map(Path::of));

    private FilePathSchemas() {}

    public static Schema<Path> resolved(ScalarSchema<Path> written) {
        return written.then((file, cursor) -> Optional.of(cursor.file().resolve(file.value())));
    }

    /** Returns an optional key whose value is a file's path. */
    public static Key<Path> key(String name, String documentation) {
        return Key.optional(name, SCHEMA, documentation);
    }

    /**
     * Returns an optional key for a file in the registry, which may name only files that {@code registry_may} allows.
     */
    public static Key<Path> limited(String name, String documentation) {
        return Key.optional(name, RestrictedSchema.file(SCHEMA), documentation);
    }
}
