package org.bolabaden.outrider.cli;

import java.io.IOException;
import java.util.SortedSet;
import java.util.TreeSet;
import org.bolabaden.outrider.released.Released;
import org.junit.jupiter.api.Test;
import picocli.CommandLine.Model.CommandSpec;

/** Scripts that call a release's commands go on working. */
class ReleasedCommandsTest {
    private final SortedSet<String> today = new TreeSet<>();

    @Test
    void everyCommandAndOptionIsStillThere() throws IOException {
        add(new OutriderCommand().line().getCommandSpec());

        Released.assertStillOffered("commands.txt", today);
    }

    private void add(CommandSpec command) {
        String name = command.qualifiedName();
        today.add(name);
        command.options().forEach(option -> {
            for (String spelling : option.names()) {
                today.add(name + " " + spelling + (option.arity().max() > 0 ? " VALUE" : ""));
                if (!option.required()) {
                    today.add(name + " without " + spelling);
                }
            }
        });
        command.positionalParameters().forEach(word -> {
            today.add(name + " WORD " + word.index());
            if (!word.required()) {
                today.add(name + " without WORD " + word.index());
            }
        });
        command.subcommands().values().forEach(below -> add(below.getCommandSpec()));
    }
}
