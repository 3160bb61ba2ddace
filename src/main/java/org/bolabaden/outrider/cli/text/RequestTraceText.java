package org.bolabaden.outrider.cli.text;

import org.bolabaden.outrider.cli.terminal.Terminal;
import org.bolabaden.outrider.core.report.overview.StepResult;
import org.bolabaden.outrider.features.frontdoor.NameJson;
import org.bolabaden.outrider.support.events.RequestPathStep;

/** Prints the steps that a client of a name takes, each with its result. */
public final class RequestTraceText {

    private RequestTraceText() {}

    public static void print(Terminal terminal, NameJson name) {
        terminal.say(terminal.strong("A request for " + name.name() + " at this node:"));
        for (StepResult step : name.steps()) {
            String line = "%-14s%s".formatted(label(step.step()), step.text());
            terminal.say(
                    switch (step.result()) {
                        case PASSED -> terminal.good("✓ ") + line;
                        case FAILED -> terminal.bad("✕ " + line);
                        case UNKNOWN -> terminal.faint("? " + line);
                        case NOT_NEEDED -> terminal.faint("– " + line);
                    });
            step.next().ifPresent(remedy -> terminal.say("    → " + remedy));
        }
        name.curl().ifPresent(command -> {
            terminal.say(terminal.strong("To read the response body, run this on this node:"));
            terminal.say("  " + command);
        });
    }

    private static String label(RequestPathStep step) {
        return switch (step) {
            case DNS -> "DNS";
            case CERTIFICATE -> "certificate";
            case ROUTER -> "router here";
            case HOP -> "hop";
            case OWNER_ROUTER -> "router there";
            case CONTAINER -> "container";
        };
    }
}
