package org.bolabaden.outrider.cli.edit.merge;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.bolabaden.outrider.support.files.Sha256;

/**
 * Which files and lines the nodes share. A configuration file is merged line by line. The files that it names, such as
 * secrets, are replaced as a whole. All paths are relative to the configuration directory.
 */
public final class SharedFiles {
    public static final String WATCHER = "watcher.yaml";
    public static final String TRAEFIK = "traefik/traefik.yml";

    private static final String LOCAL_MARK = "# this node only";
    private static final Pattern DYNAMIC = Pattern.compile("(?s)traefik/dynamic/.*\\.(ya?ml|toml)");

    private SharedFiles() {}

    static boolean isConfiguration(String file) {
        return List.of(WATCHER, TRAEFIK, "haproxy/base.cfg").contains(file) || isDynamic(file);
    }

    public static boolean isDynamic(String file) {
        return DYNAMIC.matcher(file).matches();
    }

    /** An owner's own Traefik has its files elsewhere. */
    static boolean belongsTo(boolean hasEdge, String file) {
        return hasEdge || !file.startsWith("traefik/");
    }

    static boolean isLocal(String text) {
        return text.startsWith(LOCAL_MARK);
    }

    /** Returns a node's configuration files without those files and lines that its owner has marked as local. */
    public static Map<String, String> of(Map<String, String> configuration) {
        Map<String, String> shared = new HashMap<>();
        configuration.forEach((file, text) -> {
            if (!isDynamic(file) || !isLocal(text)) {
                shared.put(file, withoutLocalLines(text));
            }
        });
        return shared;
    }

    /** Drops each line that ends with the mark, and the block below it. */
    static String withoutLocalLines(String text) {
        List<String> lines = ByteText.lines(text);
        List<String> shared = new ArrayList<>();
        int at = 0;
        while (at < lines.size()) {
            String line = lines.get(at++);
            if (line.indexOf(LOCAL_MARK) <= ByteText.indent(line)) {
                shared.add(line);
                continue;
            }
            List<String> commentsOfNext = new ArrayList<>();
            for (; at < lines.size() && isBelow(lines.get(at), line); at++) {
                if (!ByteText.isBlankOrComment(lines.get(at))) {
                    commentsOfNext.clear();
                } else if (ByteText.indent(lines.get(at)) <= ByteText.indent(line)) {
                    commentsOfNext.add(lines.get(at));
                }
            }
            shared.addAll(commentsOfNext);
        }
        return ByteText.joined(shared);
    }

    /** The items of a list may be indented as far as its key. */
    private static boolean isBelow(String line, String top) {
        int deeper = ByteText.indent(line) - ByteText.indent(top);
        return ByteText.isBlankOrComment(line) || deeper > 0 || (deeper == 0 && isItem(line) && !isItem(top));
    }

    private static boolean isItem(String line) {
        return line.stripLeading().startsWith("- ");
    }

    /** An edition has only the checksum of a named file, so that a replaced secret does not stay on the disk. */
    static String asEdition(String file, String text) {
        if (isConfiguration(file)) {
            return text;
        }
        // The form is that of sha256sum.
        return HexFormat.of().formatHex(Sha256.digest().digest(text.getBytes(StandardCharsets.ISO_8859_1))) + "  -\n";
    }
}
