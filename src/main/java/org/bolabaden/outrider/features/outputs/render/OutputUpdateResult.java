package org.bolabaden.outrider.features.outputs.render;

import java.util.Optional;
import org.bolabaden.outrider.core.config.settings.NodeSettings.Template;
import org.bolabaden.outrider.core.config.settings.ProxyKind;
import org.bolabaden.outrider.features.outputs.render.text.ErrorText;
import org.bolabaden.outrider.support.events.Event;

/**
 * The result of one attempt to bring an output up to date.
 *
 * @param state the output's new state
 * @param reason one line that explains the state; empty if none is needed
 * @param result the result for the metrics
 * @param event the event to emit; if empty, only a recovery is reported
 */
record OutputUpdateResult(
        Template template,
        OutputStatus.State state,
        Optional<String> reason,
        RenderMetrics.Result result,
        Optional<Event> event) {

    /** Returns the result for an output that is live and needs no event. */
    static OutputUpdateResult live(Template template, RenderMetrics.Result result) {
        return new OutputUpdateResult(template, OutputStatus.State.LIVE, Optional.empty(), result, Optional.empty());
    }

    /** Returns the result for an output that is live, with an event about its change. */
    static OutputUpdateResult live(Template template, Event event) {
        return new OutputUpdateResult(
                template, OutputStatus.State.LIVE, Optional.empty(), RenderMetrics.Result.SUCCESS, Optional.of(event));
    }

    static OutputUpdateResult pending(Template template, String reason, RenderMetrics.Result result) {
        return of(template, OutputStatus.State.PENDING, reason, result, Event.warn("output_pending"));
    }

    /** Returns the result for an output whose validate command is still running. */
    static OutputUpdateResult checking(Template template, String reason) {
        return new OutputUpdateResult(
                template,
                OutputStatus.State.CHECKING,
                Optional.of(reason),
                RenderMetrics.Result.UNCHANGED,
                Optional.empty());
    }

    static OutputUpdateResult notRun(Template template, String reason, RenderMetrics.Result result) {
        return of(template, OutputStatus.State.PENDING, reason, result, Event.warn("output_not_run"));
    }

    static OutputUpdateResult held(FileOverwriteDecision.Held held) {
        Template template = held.text().template();
        return held.lost().isEmpty()
                ? held(
                        template,
                        template.output() + ": was edited by hand and is left alone; delete it, or run"
                                + " 'outrider render --overwrite', to have it written again",
                        "output_edited")
                : held(
                        template,
                        template.output()
                                + ": was not written by Outrider and is left alone, since replacing it would lose "
                                + ErrorText.listed(held.lost()) + "; " + remedy(ProxyKind.of(template))
                                + ", or run 'outrider render --overwrite' to have the file replaced (a copy is kept)",
                        "output_not_adopted");
    }

    private static String remedy(ProxyKind proxy) {
        return switch (proxy) {
            case HAPROXY ->
                "move that configuration to a custom template, or to a separate file"
                        + " that you pass to HAProxy with a second -f option";
            case TRAEFIK ->
                "move that configuration to a custom template, or to a separate file"
                        + " in the directory of Traefik's file provider";
            case OTHER -> "move that configuration to a custom template";
        };
    }

    private static OutputUpdateResult held(Template template, String reason, String event) {
        return of(template, OutputStatus.State.HELD, reason, RenderMetrics.Result.HELD, Event.warn(event));
    }

    static OutputUpdateResult rejected(Template template, String reason) {
        return of(
                template,
                OutputStatus.State.REJECTED,
                reason,
                RenderMetrics.Result.FAILURE,
                Event.error("output_rejected"));
    }

    static OutputUpdateResult notWritten(Template template, String reason) {
        return failed(template, reason, "output_not_written");
    }

    static OutputUpdateResult notReloaded(Template template, String reason) {
        return failed(template, reason, "reload_failed");
    }

    private static OutputUpdateResult failed(Template template, String reason, String event) {
        return of(template, OutputStatus.State.FAILED, reason, RenderMetrics.Result.FAILURE, Event.error(event));
    }

    private static OutputUpdateResult of(
            Template template, OutputStatus.State state, String reason, RenderMetrics.Result result, Event event) {
        return new OutputUpdateResult(template, state, Optional.of(reason), result, Optional.of(event.reason(reason)));
    }
}
