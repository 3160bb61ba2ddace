package org.bolabaden.outrider.dns;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The owner of a DNS record, according to its comment: {@code outrider node=node1}, or {@code outrider node=node1
 * leaving} for a record that is about to be deleted.
 *
 * @param node the owner; empty if Outrider did not create the record
 * @param leaving whether other nodes must no longer rely on the record
 */
public record OwnerTag(Optional<String> node, boolean leaving) {
    /** The tag of a record that Outrider did not create. */
    public static final OwnerTag NONE = new OwnerTag(Optional.empty(), false);

    private static final Pattern TEXT = Pattern.compile("outrider node=(\\S+)( leaving)?(?:\\s.*)?");

    /** Returns the owner tag for a record of the given node. */
    public static OwnerTag of(String node) {
        return new OwnerTag(Optional.of(node), false);
    }

    /** Parses a record's comment. A comment that is not Outrider's mark gives {@link #NONE}. */
    public static OwnerTag read(String comment) {
        Matcher matcher = TEXT.matcher(comment.strip());
        return matcher.matches() ? new OwnerTag(Optional.of(matcher.group(1)), matcher.group(2) != null) : NONE;
    }

    /** Returns the tag as the text of a record's comment. */
    public String text() {
        return node.map(name -> "outrider node=" + name + (leaving ? " leaving" : ""))
                .orElse("");
    }

    /** Returns this tag with the leaving mark set or removed. */
    public OwnerTag leaving(boolean now) {
        return new OwnerTag(node, now);
    }

    /** Returns whether the record belongs to the given node. */
    public boolean isOf(String someNode) {
        return node.filter(someNode::equals).isPresent();
    }
}
