package org.bolabaden.outrider.endtoend.rig;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** How the test follows what a cause prints. */
public interface Remedy {
    /** Types each label and command that the text quotes, and knows nothing of the error. */
    Remedy AS_PRINTED = (owner, printed) -> assertThat(type(owner, printed))
            .as("labels and commands to type in: %s", printed)
            .isPositive();

    void follow(ErringOwner owner, String printed);

    /**
     * Does what the text describes in words that match the pattern, and then orders a certificate again if the text
     * says so.
     */
    static Remedy described(String pattern, BiConsumer<ErringOwner, MatchResult> action) {
        return (owner, printed) -> {
            assertThat(printed).containsPattern(pattern);
            action.accept(owner, matches(pattern, printed).getFirst());
            renew(owner, printed);
        };
    }

    private static int type(ErringOwner owner, String printed) {
        Map<String, Consumer<MatchResult>> phrases = Map.of(
                "Set the label '([^=']+)=([^']*)'",
                found -> owner.relabel(labels -> labels.put(found.group(1), found.group(2))),
                "Rename the label '([^']+)' to '([^']+)'",
                found -> owner.renameLabels(found.group(1), found.group(2)),
                "Remove the label '([^']+)'",
                found -> owner.relabel(labels -> labels.remove(found.group(1))),
                "In the labels of (\\S+), replace '([^']+)' by '([^']+)'",
                found -> owner.turnTo(found.group(1)).renameLabels(found.group(2), found.group(3)),
                "Send ('.+?') to ([0-9.]+):(\\d+)",
                found -> matches("'([^']+)'", found.group(1))
                        .forEach(command ->
                                owner.send(found.group(2), Integer.parseInt(found.group(3)), command.group(1))));
        int typed = 0;
        for (Map.Entry<String, Consumer<MatchResult>> phrase : phrases.entrySet()) {
            List<MatchResult> found = matches(phrase.getKey(), printed);
            found.forEach(phrase.getValue());
            typed += found.size();
        }
        return typed;
    }

    private static void renew(ErringOwner owner, String printed) {
        matches("'outrider (certificates --renew [^']+)'", printed)
                .forEach(command -> owner.node().outrider().run(command.group(1).split(" ", -1)));
    }

    private static List<MatchResult> matches(String pattern, String text) {
        return Pattern.compile(pattern).matcher(text).results().toList();
    }
}
