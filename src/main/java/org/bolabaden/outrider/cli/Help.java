package org.bolabaden.outrider.cli;

import java.io.PrintWriter;
import java.util.LinkedHashMap;
import java.util.Map;
import picocli.CommandLine;
import picocli.CommandLine.IHelpSectionRenderer;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.UnmatchedArgumentException;

/** Marks the colours in picocli's help and usage errors as Outrider's own, so that they are not escaped. */
final class Help {
    private Help() {}

    static void colour(CommandLine line, ControlCodes codes) {
        Map<String, IHelpSectionRenderer> sections = new LinkedHashMap<>();
        line.getHelpSectionMap()
                .forEach((name, section) -> sections.put(name, help -> codes.own(section.render(help))));
        line.setHelpSectionMap(sections);
        line.setParameterExceptionHandler((wrong, arguments) -> explain(wrong, codes));
    }

    private static int explain(ParameterException wrong, ControlCodes codes) {
        CommandLine command = wrong.getCommandLine();
        PrintWriter err = command.getErr();
        boolean coloured = CommandLine.Help.Ansi.AUTO.enabled();
        err.println(coloured ? codes.of("31;1m") + wrong.getMessage() + codes.of("0m") : wrong.getMessage());
        if (!UnmatchedArgumentException.printSuggestions(wrong, err)) {
            command.usage(err);
        }
        return command.getCommandSpec().exitCodeOnInvalidInput();
    }
}
