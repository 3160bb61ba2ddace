package org.bolabaden.outrider.features.outputs.render;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.bolabaden.outrider.core.config.settings.NodeSettings.Template;

/** Makes a proxy read its files anew, and proves that it did. Blocks for at most a time limit of its own. */
@FunctionalInterface
public interface ReloadStrategy {
    /** The outcome of a reload. */
    sealed interface Outcome {
        /**
         * The written file is live.
         *
         * @param took the time from the request to the proof
         * @param doubt one line on the part that is not proven; empty if all is. The proxy runs with the file in either
         *     case, so the old file must not be put back
         */
        record Live(Duration took, Optional<String> doubt) implements Outcome {
            /** Creates the outcome of a reload that is fully proven. */
            public Live(Duration took) {
                this(took, Optional.empty());
            }
        }

        /**
         * Nothing was reloaded, and nothing has failed: no reload is configured, or the proxy does not run and will
         * read the file when it starts.
         *
         * @param reason one line that says which
         * @param runs true if the proxy runs, and so keeps its old configuration until the operator reloads it
         */
        record Idle(String reason, boolean runs) implements Outcome {
            /** The proxy does not run; it reads the file when it starts. */
            public Idle(String reason) {
                this(reason, false);
            }
        }

        /**
         * The reload failed, and the proxy keeps its old configuration.
         *
         * @param reason one line on the failure: the proxy refused the file, a command failed, or the proxy did not
         *     answer
         */
        record Failed(String reason) implements Outcome {}

        /** Outrider is stopping before the reload's result was known, so the proxy may or may not have the new file. */
        record Cut() implements Outcome {}
    }

    /** Reloads the proxy that reads this template's output. */
    Outcome reload(Template template);

    /**
     * Returns the definitions that a file has and its running proxy lacks, which happens only if the proxy was started
     * without this file.
     *
     * @param text the file's text
     * @return names for the user, such as {@code backend redis-main}; empty if nothing is missing or the proxy cannot
     *     be asked
     */
    default List<String> missing(String text) {
        return List.of();
    }

    /** Returns true if there is a way to reload the proxy, and no runtime socket that tells it of servers' states. */
    default boolean carriesStates(List<Template> templates) {
        return false;
    }
}
