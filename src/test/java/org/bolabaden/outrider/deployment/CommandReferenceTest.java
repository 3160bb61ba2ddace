package org.bolabaden.outrider.deployment;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.cli.OutriderCommand;
import org.bolabaden.outrider.support.files.TableInPage;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/**
 * The reference lists every command and option as the help has them. {@code -Doutrider.update-docs=true} writes that
 * list.
 */
class CommandReferenceTest {
    private static final TableInPage PAGE = new TableInPage(
            Path.of("docs/reference/commands.md"),
            "<!-- From here on generated from the commands by CommandReferenceTest -->\n",
            "<!-- End of the generated part -->\n");
    private static final Set<String> OF_EVERY_COMMAND = Set.of("--help", "--version", "--config");

    @Test
    void theReferencePageSaysWhatTheHelpSays() throws IOException {
        String generated = below(new OutriderCommand().line().getCommandSpec())
                .sorted(Comparator.comparing(CommandSpec::qualifiedName))
                .map(CommandReferenceTest::section)
                .collect(Collectors.joining("", "", "\n"));
        PAGE.update(_ -> generated);

        assertThat(PAGE.read()).isEqualTo(generated);
    }

    private static Stream<CommandSpec> below(CommandSpec parent) {
        return parent.subcommands().values().stream()
                .distinct()
                .map(CommandLine::getCommandSpec)
                .filter(command -> !command.usageMessage().hidden())
                .flatMap(command -> Stream.concat(Stream.of(command), below(command)));
    }

    private static String section(CommandSpec command) {
        Stream<OptionSpec> options = command.options().stream()
                .filter(option -> !OF_EVERY_COMMAND.contains(option.longestName()))
                .sorted(Comparator.comparing(OptionSpec::longestName));
        String arguments = Stream.<ArgSpec>concat(command.positionalParameters().stream(), options)
                .filter(argument -> !argument.hidden())
                .map(CommandReferenceTest::item)
                .collect(Collectors.joining());
        return "\n## " + command.qualifiedName() + "\n\n"
                + oneLine(command.usageMessage().description()) + "\n" + (arguments.isEmpty() ? "" : "\n" + arguments);
    }

    private static String item(ArgSpec argument) {
        String typed = argument instanceof OptionSpec option
                ? option.longestName() + (option.arity().max() > 0 ? " " + option.paramLabel() : "")
                : argument.paramLabel();
        String meaning = oneLine(argument.description());
        return "- `" + typed + "`" + (meaning.isEmpty() ? "" : ": " + meaning) + "\n";
    }

    private static String oneLine(String[] lines) {
        return String.join(" ", lines).replaceAll("(%n|\\s)+", " ").strip();
    }
}
