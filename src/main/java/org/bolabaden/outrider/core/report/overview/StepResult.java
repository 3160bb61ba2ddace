package org.bolabaden.outrider.core.report.overview;

import com.fasterxml.jackson.annotation.JsonValue;
import java.util.Optional;
import org.bolabaden.outrider.support.events.RequestPathStep;
import org.bolabaden.outrider.support.observe.LowerCaseEnum;

/**
 * The result of one step on a client's request path to a name. This is public API: change it only on purpose.
 *
 * @param text what was found
 * @param next the remedy; absent unless the step fails
 */
public record StepResult(RequestPathStep step, Result result, String text, Optional<String> next) {

    /** How a step has ended. */
    public enum Result implements LowerCaseEnum {
        PASSED,
        FAILED,
        /** This node cannot tell, often because an earlier step fails. */
        UNKNOWN,
        /** The request does not take this step. */
        NOT_NEEDED;

        @JsonValue
        @Override
        public String word() {
            return LowerCaseEnum.super.word();
        }
    }

    static StepResult passed(RequestPathStep step, String text) {
        return new StepResult(step, Result.PASSED, text, Optional.empty());
    }

    static StepResult failed(RequestPathStep step, String text, String next) {
        return new StepResult(step, Result.FAILED, text, Optional.of(next).filter(remedy -> !remedy.isEmpty()));
    }

    static StepResult unknown(RequestPathStep step, String text) {
        return new StepResult(step, Result.UNKNOWN, text, Optional.empty());
    }

    static StepResult notNeeded(RequestPathStep step, String text) {
        return new StepResult(step, Result.NOT_NEEDED, text, Optional.empty());
    }
}
