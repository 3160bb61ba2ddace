package org.bolabaden.outrider.features.fleet.routing;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Spares a decision the steps whose inputs have not changed since the last one. Most changes concern few of the
 * steps. One instance serves one decision, and leaves the last one's results as they are.
 */
final class RoutingStepCache {

    private final Kept before;
    private final Map<Class<?>, Result> now = new HashMap<>();
    private boolean changed;

    private record Result(List<?> inputs, Object value) {}

    /** The results of one decision. Without them the next decision is the same, and takes longer. */
    static final class Kept {

        static final Kept NONE = new Kept(Map.of(), true);

        private final Map<Class<?>, Result> byStep;
        private final boolean changed;

        private Kept(Map<Class<?>, Result> byStep, boolean changed) {
            this.byStep = Map.copyOf(byStep);
            this.changed = changed;
        }

        /** Returns true if any step had other inputs than in the decision before. */
        boolean hasChanged() {
            return changed;
        }
    }

    RoutingStepCache(Kept before) {
        this.before = before;
    }

    /**
     * Returns the last result of a step if it had these inputs, and else computes it. A new result that equals the last
     * one is dropped for it, so that the following steps recognise their inputs by identity.
     *
     * @param step the type of the result, which no other step has
     */
    <T> T of(Class<T> step, List<?> inputs, Supplier<T> computation) {
        Result last = before.byStep.get(step);
        boolean same = last != null && last.inputs().equals(inputs);
        changed |= !same;
        Object value = last != null && same ? last.value() : computation.get();
        if (last != null && Objects.equals(value, last.value())) {
            value = last.value();
        }
        now.put(step, new Result(inputs, value));
        return step.cast(value);
    }

    /** Does the same for a step that can take the unchanged parts of its last result. */
    <T> T after(Class<T> step, List<?> inputs, Function<Optional<T>, T> computation) {
        return of(
                step,
                inputs,
                () -> computation.apply(
                        Optional.ofNullable(before.byStep.get(step)).map(last -> step.cast(last.value()))));
    }

    Kept kept() {
        return new Kept(now, changed);
    }
}
