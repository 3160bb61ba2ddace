package org.bolabaden.outrider.fleet.docker;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The commands in one section of the manual.
 *
 * @param steps its blocks of commands, in order
 */
record Guide(List<String> steps) {
    private static final Path PAGE = Path.of("docs", "install.md");
    private static final Pattern COMMANDS = Pattern.compile("(?s)\\n *```sh\\n(.*?)\\n *```");

    static Guide section(String heading) throws IOException {
        return section(PAGE, heading);
    }

    /** The file that the page shows under that name, which stands in a comment on its first line. */
    static String file(Path page, String name) throws IOException {
        Matcher file = Pattern.compile("(?s)```[a-z ]+\\n(# " + Pattern.quote(name) + "\\n.*?)```")
                .matcher(Files.readString(page));
        if (!file.find()) {
            throw new AssertionError(page + " shows no file " + name);
        }
        return file.group(1);
    }

    static Guide section(Path page, String heading) throws IOException {
        Matcher section = Pattern.compile("(?ms)^## " + Pattern.quote(heading) + "$(.*?)(?=^## |\\z)")
                .matcher(Files.readString(page));
        if (!section.find()) {
            throw new AssertionError(page + " has no section " + heading);
        }
        return new Guide(COMMANDS.matcher(section.group(1))
                .results()
                .map(found -> found.group(1).stripIndent())
                .toList());
    }
}
