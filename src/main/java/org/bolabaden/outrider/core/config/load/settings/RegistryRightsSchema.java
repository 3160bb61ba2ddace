package org.bolabaden.outrider.core.config.load.settings;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.bolabaden.outrider.core.config.load.common.FilePathSchemas;
import org.bolabaden.outrider.core.config.load.common.ScalarSchemas;
import org.bolabaden.outrider.core.config.settings.RegistryRights;
import org.bolabaden.outrider.core.config.yaml.ErrorHints;
import org.bolabaden.outrider.core.config.yaml.FixedKeyMappingSchema;
import org.bolabaden.outrider.core.config.yaml.Key;
import org.bolabaden.outrider.core.config.yaml.ListSchema;
import org.bolabaden.outrider.core.config.yaml.ScalarSchema;
import org.bolabaden.outrider.core.config.yaml.Schema;
import org.bolabaden.outrider.core.config.yaml.ShorthandSchema;

/** Describes {@code registry_may:}. A right that is not listed is denied, so a short list is a strict one. */
final class RegistryRightsSchema {
    private static final Set<String> BOOLEAN_WORDS = Set.of("yes", "no", "true", "false", "on", "off");
    private static final Key<Boolean> RUN_COMMANDS =
            ScalarSchemas.flag("run_commands", false, "Run commands as checks (type: exec).");
    private static final Key<List<Path>> READ_FILES_IN = Key.optional(
            "read_files_in",
            new ListSchema<>(
                    FilePathSchemas.resolved(FilePathSchemas.WRITTEN
                            .onlyIf(path -> !BOOLEAN_WORDS.contains(path.toString()))
                            .hinting(text -> BOOLEAN_WORDS.contains(text)
                                    ? "name a directory, or leave the key out: then services.yaml may read no files"
                                    : ErrorHints.path(text))),
                    0,
                    "a directory or a list of them, such as /etc/bolabaden/secrets/registry"),
            "The directories from which services.yaml may name passwords, keys and certificates. Default: none.");
    private static final Key<Boolean> USE_LOOPBACK = ScalarSchemas.flag(
            "use_loopback", false, "Allow backends on this node's loopback, and at link-local addresses.");
    private static final ScalarSchema<RegistryRights> SHORTHAND = ScalarSchemas.word(
            "a permission level for services.yaml",
            List.of(RegistryRights.NOTHING, RegistryRights.EVERYTHING),
            rights -> rights.equals(RegistryRights.NOTHING) ? "nothing" : "everything");

    static final Schema<RegistryRights> SCHEMA = new ShorthandSchema<>(
            SHORTHAND,
            FixedKeyMappingSchema.of(
                    "a mapping with run_commands, read_files_in or use_loopback",
                    List.of(RUN_COMMANDS, READ_FILES_IN, USE_LOOPBACK),
                    mapping -> new RegistryRights(
                            mapping.value(RUN_COMMANDS),
                            Optional.of(mapping.list(READ_FILES_IN)),
                            mapping.value(USE_LOOPBACK))));

    private RegistryRightsSchema() {}
}
