package org.bolabaden.outrider.cli;

import java.io.PrintWriter;
import java.util.LinkedHashMap;
import java.util.Map;
import org.bolabaden.outrider.cli.terminal.AnsiInjectionGuard;
import picocli.CommandLine;
import picocli.CommandLine.Help.Column;
import picocli.CommandLine.Help.TextTable;
import picocli.CommandLine.IHelpSectionRenderer;
import picocli.CommandLine.Model.UsageMessageSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.UnmatchedArgumentException;

/** Lays out picocli's help and usage errors. */
final class Help {
    private Help() {}

    /** Has the root command's help list the commands in their groups. */
    static void group(CommandLine root) {
        root.getCommandSpec().usageMessage().commandListHeading("");
        root.getHelpSectionMap()
                .put(
                        UsageMessageSpec.SECTION_KEY_COMMAND_LIST,
                        help -> help.commandSpec().parent() == null ? groups(help) : help.commandList());
    }

    private static String groups(CommandLine.Help help) {
        Map<String, CommandLine.Help> listed = help.subcommands();
        int names = listed.keySet().stream().mapToInt(String::length).max().orElse(0) + 2;
        StringBuilder text = new StringBuilder();
        for (CommandGroup group : CommandGroup.ALL) {
            TextTable table = TextTable.forColumns(
                    help.colorScheme(),
                    new Column(names, 2, Column.Overflow.SPAN),
                    new Column(help.commandSpec().usageMessage().width() - names, 2, Column.Overflow.WRAP));
            table.indentWrappedLines = 0;
            listed.forEach((name, command) -> {
                if (group.names().contains(name)) {
                    table.addRowValues(
                            help.colorScheme().commandText(name),
                            help.colorScheme()
                                    .text(command.commandSpec().usageMessage().description()[0]));
                }
            });
            if (table.rowCount() > 0) {
                text.append('\n').append(group.heading()).append(":\n").append(table);
            }
        }
        return text.toString();
    }

    /** Marks picocli's colours as Outrider's own, so that they are not escaped. */
    static void colour(CommandLine commandLine, AnsiInjectionGuard ansi) {
        Map<String, IHelpSectionRenderer> sections = new LinkedHashMap<>();
        commandLine
                .getHelpSectionMap()
                .forEach((name, section) -> sections.put(name, help -> ansi.own(section.render(help))));
        commandLine.setHelpSectionMap(sections);
        commandLine.setParameterExceptionHandler((error, arguments) -> explain(error, ansi));
    }

    private static int explain(ParameterException error, AnsiInjectionGuard ansi) {
        CommandLine command = error.getCommandLine();
        PrintWriter err = command.getErr();
        boolean coloured = CommandLine.Help.Ansi.AUTO.enabled();
        err.println(coloured ? ansi.of("31;1m") + error.getMessage() + ansi.of("0m") : error.getMessage());
        if (!UnmatchedArgumentException.printSuggestions(error, err)) {
            command.usage(err);
        }
        return command.getCommandSpec().exitCodeOnInvalidInput();
    }
}
