package org.bolabaden.outrider.core.config.load.settings;

import java.nio.file.Path;
import java.util.List;
import org.bolabaden.outrider.core.config.load.common.FilePathSchemas;
import org.bolabaden.outrider.core.config.load.common.ScalarSchemas;
import org.bolabaden.outrider.core.config.settings.NodeSettings.Events;
import org.bolabaden.outrider.core.config.yaml.FixedKeyMappingSchema;
import org.bolabaden.outrider.core.config.yaml.Key;
import org.bolabaden.outrider.core.config.yaml.Schema;

/** Describes {@code events:}. */
final class EventLogFileSchema {

    private static final Key<Path> FILE = FilePathSchemas.key("file", "The event log file. Its directory must exist.");
    private static final Key<Long> MAX_SIZE = Key.optional(
                    "max_size", ScalarSchemas.size("100kB", "100GB"), "The size at which the file is rotated.")
            .byDefault(Events.DEFAULT.maxSize(), "10MB");
    private static final Key<Integer> KEEP = Key.optional(
            "keep",
            ScalarSchemas.wholeNumber("a number of files", 0, 100),
            Events.DEFAULT.keep(),
            "How many older files are kept, as FILE.1 (the newest), FILE.2 and so on.");

    static final Schema<Events> SCHEMA = FixedKeyMappingSchema.of(
            "a mapping such as {file: /var/log/outrider/events.jsonl, max_size: 10MB, keep: 5}",
            List.of(FILE, MAX_SIZE, KEEP),
            mapping -> new Events(mapping.get(FILE), mapping.value(MAX_SIZE), mapping.value(KEEP)));

    private EventLogFileSchema() {}
}
