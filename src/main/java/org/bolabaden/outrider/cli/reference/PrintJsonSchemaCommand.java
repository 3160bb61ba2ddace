package org.bolabaden.outrider.cli.reference;

import org.bolabaden.outrider.cli.command.BaseCommand;
import org.bolabaden.outrider.core.config.load.SchemaPrinter;
import org.bolabaden.outrider.support.events.EventSchema;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code outrider schema FILE} prints the JSON Schema of a configuration file, for editors, or of an event. */
@Command(
        name = "schema",
        description = "Prints the JSON Schema of a configuration file, for your editor, or of an event.")
public final class PrintJsonSchemaCommand extends BaseCommand {
    /** The things that have a schema: the configuration files, and a line of the event log. */
    enum File {
        services,
        watcher,
        distribution,
        event
    }

    @Parameters(arity = "1", paramLabel = "FILE", description = "${COMPLETION-CANDIDATES}")
    private File file = File.services;

    @Override
    public Integer call() {
        terminal()
                .say(
                        file == File.event
                                ? EventSchema.text()
                                : SchemaPrinter.of(file.name()).orElseThrow());
        return FINE;
    }
}
