package org.bolabaden.outrider.features.dns.records;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A DNS record's comment, which names its owner: {@code outrider node=node1}, or in full {@code outrider node=node1
 * leaving preserve the user's words}. Every release reads the name and {@code leaving}, and ignores what follows.
 *
 * @param node the owner; empty if no node has marked the record
 * @param leaving whether other nodes must no longer rely on the record
 * @param preserve whether the record's TTL and proxying come from the user, and so stay as they are
 * @param note the user's own words
 */
public record RecordOwnerComment(Optional<String> node, boolean leaving, boolean preserve, String note) {
    /** The tag of a record without a comment. */
    public static final RecordOwnerComment NONE = new RecordOwnerComment(Optional.empty(), false, false, "");

    /** The limit on a record's comment in Cloudflare's free plan. The other plans allow more. */
    public static final int MAX = 100;

    // Of two marks of one address, releases up to 0946195 read the first in the alphabet. So "preserve" sorts after
    // "leaving".
    private static final Pattern TEXT = Pattern.compile("(?s)outrider node=(\\S+)( leaving)?( preserve)?(?:\\s+(.*))?");

    /** Returns the owner tag for a record of the given node. */
    public static RecordOwnerComment of(String node) {
        return new RecordOwnerComment(Optional.of(node), false, false, "");
    }

    /** Parses a record's comment. A comment that is not Outrider's mark is all note. */
    public static RecordOwnerComment read(String comment) {
        Matcher matcher = TEXT.matcher(comment.strip());
        return matcher.matches()
                ? new RecordOwnerComment(
                        Optional.of(matcher.group(1)),
                        matcher.group(2) != null,
                        matcher.group(3) != null,
                        Optional.ofNullable(matcher.group(4)).orElse(""))
                : new RecordOwnerComment(Optional.empty(), false, false, comment.strip());
    }

    /** Returns the tag as the text of a record's comment. */
    public String text() {
        String mark = node.map(
                        name -> "outrider node=" + name + (leaving ? " leaving" : "") + (preserve ? " preserve" : ""))
                .orElse("");
        return (mark + " " + note).strip();
    }

    /** Returns this tag with the leaving mark set or removed. */
    public RecordOwnerComment leaving(boolean now) {
        return new RecordOwnerComment(node, now, preserve, note);
    }

    /** Returns whether the record belongs to the given node. */
    public boolean isOf(String someNode) {
        return node.filter(someNode::equals).isPresent();
    }
}
