package org.bolabaden.outrider.endtoend.docker;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Edits the nodes' services.yaml as an operator would. */
record Registry(Path file) {
    private static final Pattern ADVISED = Pattern.compile("(?m)^    (.*)\n");
    private static final Pattern SECTION = Pattern.compile("(?m)^(\\w+:)\n((?: .*\n)+)");

    /** Writes the lines that bootstrap.sh says are missing, each below its key where the file has that. */
    void addWhatIsMissing(String said) throws IOException {
        String remedy = said.substring(said.indexOf("services.yaml does not know"));
        String lines = ADVISED.matcher(remedy)
                .results()
                .map(line -> line.group(1) + "\n")
                .takeWhile(line -> !line.startsWith("services "))
                .collect(Collectors.joining());
        Matcher sections = SECTION.matcher(lines);
        while (sections.find()) {
            addBelow(sections.group(1), sections.group(2));
        }
    }

    /** Inserts {@code lines} below {@code line}. If the file lacks that line, appends both. */
    void addBelow(String line, String lines) throws IOException {
        String text = Files.readString(file);
        String there = "\n" + line + "\n";
        Files.writeString(
                file, text.contains(there) ? text.replace(there, there + lines) : text + there.substring(1) + lines);
    }

    void copyTo(List<Path> others) throws IOException {
        for (Path other : others) {
            Files.writeString(other, Files.readString(file));
        }
    }
}
