package org.bolabaden.outrider.core.config.load.settings;

import java.util.List;
import org.bolabaden.outrider.core.config.load.common.ScalarSchemas;
import org.bolabaden.outrider.core.config.settings.StatusPageSettings;
import org.bolabaden.outrider.core.config.values.ServiceName;
import org.bolabaden.outrider.core.config.yaml.FixedKeyMappingSchema;
import org.bolabaden.outrider.core.config.yaml.Key;
import org.bolabaden.outrider.core.config.yaml.Schema;
import org.bolabaden.outrider.support.names.Endpoint;

/** Describes {@code status_page:}. */
final class StatusPageSchema {
    private static final Key<Endpoint> LISTEN = Key.required(
            "listen", ScalarSchemas.ENDPOINT, "The status page's listen address. Nothing else is served there.");
    private static final Key<String> TITLE = Key.optional(
            "title",
            ScalarSchemas.matching("a title", "one line of 1 to 100 characters", ".{1,100}"),
            "Status",
            "Its heading.");
    private static final Key<List<ServiceName>> SERVICES =
            Key.required("services", NotifySchema.SERVICE_NAMES, "The services that it shows.");

    static final Schema<StatusPageSettings> SCHEMA = FixedKeyMappingSchema.of(
            "a mapping such as {listen: \"127.0.0.1:9182\", services: [www.example.org]}",
            List.of(LISTEN, TITLE, SERVICES),
            mapping -> new StatusPageSettings(mapping.value(LISTEN), mapping.value(TITLE), mapping.value(SERVICES)));

    private StatusPageSchema() {}
}
