package org.bolabaden.outrider.features.outputs.render.engine;

import io.quarkus.qute.EvalContext;
import io.quarkus.qute.Mapper;
import io.quarkus.qute.Results;
import io.quarkus.qute.ValueResolver;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.concurrent.CompletionStage;
import org.bolabaden.outrider.core.config.yaml.SpellingSuggester;
import org.bolabaden.outrider.features.outputs.render.model.TemplateModel;
import org.jspecify.annotations.Nullable;

/**
 * Remembers the last name that a template's expression failed to resolve, and the scopes that were searched, from the
 * innermost to the outermost. Qute asks it after all other resolvers; it resolves nothing itself.
 */
final class UndefinedTemplateVariableTracker implements ValueResolver {
    private final List<@Nullable Object> bases = new ArrayList<>();
    private String name = "";

    @Override
    public int getPriority() {
        return Integer.MIN_VALUE;
    }

    @Override
    public boolean appliesTo(EvalContext context) {
        if (!Results.isNotFound(context.getBase())) {
            if (!context.getName().equals(name)) {
                bases.clear();
                name = context.getName();
            }
            bases.add(context.getBase());
        }
        return false;
    }

    @Override
    public CompletionStage<Object> resolve(EvalContext context) {
        return Results.notFound(context);
    }

    /** Lets go of the scopes of a rendering that has ended. */
    void forget() {
        bases.clear();
    }

    /**
     * Returns the error message for the last unresolved name.
     *
     * @param expression the expression in which the name stands
     */
    String message(String expression) {
        Object base = bases.isEmpty() ? null : bases.getLast();
        String place = " in {" + expression + "}";
        if (base == null) {
            return "there is no `" + name + "`" + place
                    + ", because its parent value is null here; test that value first with {#if …}";
        }
        if (base instanceof TemplateModel || base instanceof Mapper) {
            return "there is no `" + name + "`" + place + hint("there are: ", scope());
        }
        String kind = TemplateTypeNames.kind(base);
        return kind + " has no property `" + name + "`" + place + hint(kind + " has: ", TemplateTypeNames.names(base));
    }

    /** Returns the names that may begin an expression: the model's, and those of the enclosing loops. */
    private List<String> scope() {
        TreeSet<String> names = new TreeSet<>();
        for (Object base : bases) {
            if (base instanceof Mapper loop) {
                names.addAll(loop.mappedKeys());
            } else {
                names.addAll(TemplateTypeNames.names(base));
            }
        }
        return List.copyOf(names);
    }

    private String hint(String all, List<String> names) {
        Optional<String> near = SpellingSuggester.of(name, names);
        if (near.isPresent()) {
            return "; did you mean `" + near.get() + "`?";
        }
        return names.isEmpty() ? "" : "; " + all + String.join(", ", names);
    }
}
