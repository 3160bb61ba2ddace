package org.bolabaden.outrider.cli.edit.merge;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** Carries the owner's edits of a file that the installer has written over to the installer's next version. */
public final class InstalledFileUpdate {
    private static final Pattern LIST_KEY = Pattern.compile(" *(proxyProtocol|forwardedHeaders):");

    private final LineMerge merge;
    private final List<String> nodes;

    /**
     * Compares the three versions.
     *
     * @param made what the installer wrote last, with a placeholder for the nodes
     * @param next what it writes now, in the same form
     * @param nodes the addresses that take the placeholder's place
     */
    public InstalledFileUpdate(String present, String made, String next, List<String> nodes) {
        this.merge =
                new LineMerge(withNamedLists(NodeLines.folded(present)), withNamedLists(made), withNamedLists(next));
        this.nodes = nodes;
    }

    /** Returns the updated file; empty if there are {@link #conflicts}. */
    public Optional<String> text() {
        return merge.text().map(this::unfolded);
    }

    /** Returns both versions of each place that the owner and the installer have changed, as git shows them. */
    public String conflicts() {
        List<String> lines = new ArrayList<>();
        for (LineMerge.Conflict conflict : merge.conflicts()) {
            lines.add("<<<<<<< yours");
            lines.addAll(conflict.yours());
            lines.add("=======");
            lines.addAll(conflict.next());
            lines.add(">>>>>>> new");
        }
        return unfolded(ByteText.joined(lines));
    }

    /** Adds its key to each placeholder. Otherwise one list may be taken for another, and the owner's addresses move. */
    private static String withNamedLists(String text) {
        List<String> lines = new ArrayList<>();
        String key = "";
        for (String line : ByteText.lines(text)) {
            if (LIST_KEY.matcher(line).lookingAt()) {
                key = line.substring(ByteText.indent(line), line.indexOf(':'));
            }
            lines.add(line.stripLeading().equals(NodeLines.PLACEHOLDER) ? line + key : line);
        }
        return ByteText.joined(lines);
    }

    private String unfolded(String text) {
        return NodeLines.unfolded(text.replaceAll(NodeLines.PLACEHOLDER + "\\w+", NodeLines.PLACEHOLDER), nodes);
    }
}
