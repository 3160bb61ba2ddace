package org.bolabaden.outrider.deployment;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A shell command, split into words. Parses only as much shell grammar as the manual needs. */
record ShellCommand(List<String> words) {
    private static final Pattern TOKEN =
            Pattern.compile("\\s+#.*|^#.*|(&&|\\|\\|?|;)|((?:\"[^\"]*\"|'[^']*'|\\$\\([^)]*\\)|[^\\s;|&\"'])+|&)");
    private static final Pattern HERE_DOCUMENT = Pattern.compile("(?ms)<<'?([A-Z]+)'?(.*?)^\\1$");

    /** What a block of shell runs, without what only leads to a command: sudo, variables, another host or container. */
    static List<ShellCommand> of(String block) {
        String lines = HERE_DOCUMENT.matcher(block).replaceAll("$2").replace("\\\n", " ");
        return lines.lines().flatMap(ShellCommand::line).toList();
    }

    private static Stream<ShellCommand> line(String line) {
        List<ShellCommand> commands = new ArrayList<>();
        List<String> words = new ArrayList<>();
        Matcher token = TOKEN.matcher(line);
        while (token.find()) {
            if (token.group(2) != null) {
                words.add(token.group(2).replaceAll("^[\"']|[\"']$", ""));
            } else {
                commands.add(new ShellCommand(List.copyOf(words)));
                words.clear();
            }
        }
        commands.add(new ShellCommand(List.copyOf(words)));
        return commands.stream().map(ShellCommand::itself).filter(command -> !command.words.isEmpty());
    }

    private ShellCommand itself() {
        int first = 0;
        while (first < words.size() && words.get(first).matches("sudo|do|then|exec|[A-Za-z_]+=.*")) {
            first++;
        }
        List<String> rest = words.subList(first, words.size());
        int program = rest.lastIndexOf("outrider");
        boolean elsewhere = program > 0
                && (rest.getFirst().equals("ssh") || rest.getFirst().equals("docker") && rest.contains("exec"));
        return new ShellCommand(elsewhere ? rest.subList(program, rest.size()) : rest);
    }

    String program() {
        return words.getFirst();
    }

    List<String> arguments() {
        return words.subList(1, words.size());
    }

    @Override
    public String toString() {
        return String.join(" ", words);
    }
}
