package org.bolabaden.outrider.endtoend.rig;

import java.util.List;
import java.util.function.Consumer;

/**
 * An error that a user has made and asked about in public. Only its kind comes from that thread; the names and values
 * are the test's own.
 *
 * @param name selects the error, and is the name of its container and the first part of its host
 * @param thread the address of the thread
 * @param making makes the error on healthy nodes
 * @param words what the first cause must say; none if Outrider cannot see the error
 * @param remedy does what the cause says, and fails if the cause does not say it
 */
public record UserError(String name, String thread, Consumer<ErringOwner> making, List<String> words, Remedy remedy) {
    static UserError of(String name, String githubThread, Consumer<ErringOwner> making) {
        return new UserError(name, "https://github.com/" + githubThread, making, List.of(), Remedy.AS_PRINTED);
    }

    UserError namedBy(String... expected) {
        return new UserError(name, thread, making, List.of(expected), remedy);
    }

    /** For an error of which docs/limits.md says that Outrider cannot see it. */
    UserError unseenUntil(Consumer<ErringOwner> mending) {
        return new UserError(name, thread, making, List.of(), (owner, _) -> mending.accept(owner));
    }

    public boolean isUnseen() {
        return words.isEmpty();
    }

    /** For a remedy that is no label or command to copy. */
    UserError fixedBy(Remedy other) {
        return new UserError(name, thread, making, words, other);
    }
}
