package org.bolabaden.outrider.cli.edit.merge;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.bolabaden.outrider.cli.edit.NodeSpecificSettingsRewriter;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;

/**
 * Gives the sender's files the receiver's name and addresses, so that those do not count as edits.
 *
 * @param nodes the addresses that the receiver's Traefik trusts
 * @param isNewlyPublic whether the owner has just given the receiver's public address
 */
public record Translation(NodeSpecificSettingsRewriter rewriter, List<String> nodes, boolean isNewlyPublic) {
    private static final Pattern TOP_KEY = Pattern.compile("[^ \t#}]");
    private static final Pattern DNS = Pattern.compile("dns:");

    String of(String file, String text) {
        return rewritten(
                file, file.equals(SharedFiles.TRAEFIK) ? NodeLines.unfolded(NodeLines.folded(text), nodes) : text);
    }

    /** A node whose address was unknown has not deleted {@code dns}, but never got it. */
    String ofBase(String file, String text) {
        boolean missedDns = isNewlyPublic
                && file.equals(SharedFiles.WATCHER)
                && !ByteText.hasLine(rewriter.to().watcher(), DNS);
        return of(file, missedDns ? withoutDns(text) : text);
    }

    /** The owner cannot correct an old edition. As it is, it can only add a conflict. */
    String ofEdition(String file, String text) {
        try {
            return rewritten(file, text);
        } catch (YamlEngineException | IllegalArgumentException outdated) {
            return text;
        }
    }

    private String rewritten(String file, String text) {
        return SharedFiles.isConfiguration(file) ? ByteText.edited(text, unicode -> rewriter.of(file, unicode)) : text;
    }

    private static String withoutDns(String watcher) {
        List<String> kept = new ArrayList<>();
        boolean inside = false;
        for (String line : ByteText.lines(watcher)) {
            if (TOP_KEY.matcher(line).lookingAt()) {
                inside = DNS.matcher(line).lookingAt();
            }
            if (!inside || line.startsWith("#")) {
                kept.add(line);
            }
        }
        return ByteText.joined(kept);
    }
}
