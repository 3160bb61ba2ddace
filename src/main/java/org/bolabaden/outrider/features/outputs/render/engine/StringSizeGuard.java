package org.bolabaden.outrider.features.outputs.render.engine;

import io.quarkus.qute.EvalContext;
import io.quarkus.qute.Expression;
import io.quarkus.qute.ValueResolver;
import java.util.Set;
import java.util.concurrent.CompletionStage;

/**
 * Refuses a call such as {@code name.repeat(100000000)} before it is made. Catching the error would be too late,
 * because the process ends when its heap is full.
 *
 * @param methods makes the calls that are within the limit
 */
record StringSizeGuard(ValueResolver methods, RenderLimits limits, RenderLimitTracker tracker)
        implements ValueResolver {
    private static final Set<String> GROWING = Set.of("repeat", "indent", "concat", "replace", "replaceAll");

    /** Comes before the guard of time, which takes the same calls. */
    @Override
    public int getPriority() {
        return methods.getPriority() + 1;
    }

    @Override
    public boolean appliesTo(EvalContext call) {
        return call.getBase() instanceof String
                && GROWING.contains(call.getName())
                && !call.getParams().isEmpty()
                && methods.appliesTo(call);
    }

    @Override
    public CompletionStage<Object> resolve(EvalContext call) {
        Expression last = call.getParams().getLast();
        Object argument = RenderLimitTracker.now(call.evaluate(last));
        long size = argument instanceof Number count
                ? count.intValue()
                : String.valueOf(argument).length();
        long length = call.getBase().toString().length();
        if ((call.getName().equals("concat") ? length + size : length * size) > limits.bytes()) {
            throw new RenderLimitException(
                    last.getOrigin(),
                    call.getName() + " needs more memory than there is for a template;"
                            + " expected it to return a string of at most " + limits.size());
        }
        CompletionStage<Object> result = methods.resolve(call);
        tracker.make(
                last.getOrigin(), String.valueOf(RenderLimitTracker.now(result)).length());
        return result;
    }
}
