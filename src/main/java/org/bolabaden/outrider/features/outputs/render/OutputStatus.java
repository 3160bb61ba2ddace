package org.bolabaden.outrider.features.outputs.render;

import java.time.Instant;
import java.util.Optional;
import org.bolabaden.outrider.core.config.settings.NodeSettings.Template;
import org.bolabaden.outrider.support.observe.LowerCaseEnum;

/**
 * The status of an output.
 *
 * @param reason one line with the cause of the state and the remedy; empty if none is needed
 * @param since when this state began
 * @param event the name of the event that told of this state
 */
public record OutputStatus(
        Template template, State state, Optional<String> reason, Instant since, Optional<String> event) {

    /** Returns true if the output has failed because the disk or the directory refused the file. */
    public boolean isUnwritable() {
        return event.equals(Optional.of("output_not_written"));
    }

    /** Returns true if HAProxy was started without this file, so that no reload loads it. */
    public boolean isNotRun() {
        return event.equals(Optional.of("output_not_run"));
    }

    /** The state of an output, as the operator sees it. */
    public enum State implements LowerCaseEnum {
        /** The file is as rendered, and its proxy has it, or will have it when it starts. */
        LIVE,
        /**
         * The file is as rendered, but its proxy runs with an older one, or without it, until the operator reloads it.
         */
        PENDING,
        /** The user's validate command is still checking the rendered text; the old file stays until it ends. */
        CHECKING,
        /**
         * The file is left alone: a user edited it, or it was there before Outrider and has definitions that the
         * rendering lacks.
         */
        HELD,
        /** The template failed or a check refused the rendered text, so the old file stays. */
        REJECTED,
        /** The file could not be written, or its proxy refused it and the old one was put back. */
        FAILED
    }
}
