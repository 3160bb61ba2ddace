package org.bolabaden.outrider.features.outputs.render.engine;

import io.quarkus.qute.CompletedStage;
import io.quarkus.qute.EvalContext;
import io.quarkus.qute.TemplateNode.Origin;
import io.quarkus.qute.ValueResolver;
import java.util.concurrent.CompletionStage;
import java.util.regex.Pattern;

/**
 * Counts the calls of a string's methods towards the time limit. A regular expression can backtrack for hours within
 * one call, so it reads a text that looks at the clock.
 *
 * @param methods makes the other calls
 */
record StringTimeGuard(ValueResolver methods, RenderLimitTracker tracker) implements ValueResolver {

    @Override
    public boolean appliesTo(EvalContext call) {
        return call.getBase() instanceof String && !call.getParams().isEmpty() && methods.appliesTo(call);
    }

    @Override
    public CompletionStage<Object> resolve(EvalContext call) {
        Origin at = call.getParams().getFirst().getOrigin();
        tracker.step(at);
        CharSequence text = new TimedText(call.getBase().toString(), tracker, at);
        return switch (call.getName() + "/" + call.getParams().size()) {
            case "matches/1" -> CompletedStage.of(pattern(call).matcher(text).matches());
            case "replaceAll/2" -> CompletedStage.of(pattern(call).matcher(text).replaceAll(argument(call, 1)));
            case "replaceFirst/2" ->
                CompletedStage.of(pattern(call).matcher(text).replaceFirst(argument(call, 1)));
            case "split/1" -> CompletedStage.of(pattern(call).split(text));
            case "split/2" -> CompletedStage.of(pattern(call).split(text, Integer.parseInt(argument(call, 1))));
            default -> methods.resolve(call);
        };
    }

    private static Pattern pattern(EvalContext call) {
        return Pattern.compile(argument(call, 0));
    }

    private static String argument(EvalContext call, int index) {
        return String.valueOf(
                RenderLimitTracker.now(call.evaluate(call.getParams().get(index))));
    }

    private record TimedText(String text, RenderLimitTracker tracker, Origin at) implements CharSequence {
        @Override
        public char charAt(int index) {
            tracker.step(at);
            return text.charAt(index);
        }

        @Override
        public int length() {
            return text.length();
        }

        @Override
        public CharSequence subSequence(int start, int end) {
            return text.substring(start, end);
        }

        @Override
        public String toString() {
            return text;
        }
    }
}
