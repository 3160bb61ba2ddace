package org.bolabaden.outrider.core.config.load.settings;

import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.bolabaden.outrider.core.config.load.common.FilePathSchemas;
import org.bolabaden.outrider.core.config.load.common.ScalarSchemas;
import org.bolabaden.outrider.core.config.load.common.UrlSchemas;
import org.bolabaden.outrider.core.config.settings.NodeSettings.Otlp;
import org.bolabaden.outrider.core.config.settings.NodeSettings.Otlp.Signal;
import org.bolabaden.outrider.core.config.yaml.FixedKeyMappingSchema;
import org.bolabaden.outrider.core.config.yaml.Key;
import org.bolabaden.outrider.core.config.yaml.ListSchema;
import org.bolabaden.outrider.core.config.yaml.Schema;

/** Describes {@code otlp:}. */
final class OtlpSchema {
    private static final Key<URI> ENDPOINT = Key.required(
            "endpoint",
            UrlSchemas.of("a collector"),
            "The collector's URL, such as http://127.0.0.1:4318; it may have a path.");
    private static final Key<List<Signal>> SIGNALS = Key.optional(
            "signals",
            new ListSchema<>(ScalarSchemas.word("a signal", Signal.class), 1, "a list of signals"),
            "What to send: metrics, traces, logs. Default: all.");
    private static final Key<Duration> INTERVAL = Key.optional(
            "interval", ScalarSchemas.duration("1s", "1h"), Otlp.NONE.interval(), "How often metrics are sent.");
    private static final Key<Path> HEADERS =
            FilePathSchemas.key("headers_file", "File with one header a line, such as \"Authorization: Bearer …\".");

    static final Schema<Otlp> SCHEMA = FixedKeyMappingSchema.of(
            "a mapping such as {endpoint: \"http://127.0.0.1:4318\"}",
            List.of(ENDPOINT, SIGNALS, INTERVAL, HEADERS),
            mapping -> new Otlp(
                    mapping.get(ENDPOINT),
                    mapping.get(SIGNALS).<Set<Signal>>map(Set::copyOf).orElse(Otlp.NONE.signals()),
                    mapping.value(INTERVAL),
                    mapping.get(HEADERS)));

    private OtlpSchema() {}
}
