package org.bolabaden.outrider.cli.edit.merge;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.bolabaden.outrider.cli.edit.TrustedNodes;

/**
 * The lines of traefik.yml with the nodes' addresses. They are folded into the template's placeholder for a merge, so
 * that a new node never conflicts with an edit of a neighbouring line. helm-free-deploy/lib/merge.sh writes the same
 * lines into a new file.
 */
final class NodeLines {
    static final String MARK = TrustedNodes.MARK;
    static final String PLACEHOLDER = "@TRUSTED_NODES@";

    private NodeLines() {}

    /** Also drops the carriage returns that an editor has added. */
    static String folded(String text) {
        List<String> lines = new ArrayList<>();
        boolean inList = false;
        for (String line : ByteText.lines(text)) {
            if (!line.contains(MARK)) {
                lines.add(line.replaceFirst("\r\\z", ""));
            } else if (!inList) {
                lines.add(" ".repeat(ByteText.indent(line)) + PLACEHOLDER);
            }
            inList = line.contains(MARK);
        }
        return ByteText.joined(lines);
    }

    static String unfolded(String text, List<String> addresses) {
        return ByteText.joined(ByteText.lines(text).stream()
                .flatMap(line -> line.stripLeading().equals(PLACEHOLDER)
                        ? addresses.stream().map(one -> line.replace(PLACEHOLDER, "- \"" + one + "\"  " + MARK))
                        : Stream.of(line))
                .toList());
    }
}
