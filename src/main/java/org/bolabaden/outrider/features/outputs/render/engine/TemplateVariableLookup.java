package org.bolabaden.outrider.features.outputs.render.engine;

import io.quarkus.qute.CompletedStage;
import io.quarkus.qute.EvalContext;
import io.quarkus.qute.Mapper;
import io.quarkus.qute.ResolutionContext;
import io.quarkus.qute.Results;
import io.quarkus.qute.ValueResolver;
import java.util.concurrent.CompletionStage;
import org.bolabaden.outrider.features.outputs.render.model.TemplateModel;

/**
 * Finds the first name of an expression in the loops and {@code let}s around it. Qute does that too, but asks each of
 * its twenty resolvers at each level, which was most of a rendering's time. What is not found here is left to Qute.
 */
final class TemplateVariableLookup implements ValueResolver {

    // This resolver runs before Qute's own resolver for scopes.
    private static final int PRIORITY = 16;

    @Override
    public int getPriority() {
        return PRIORITY;
    }

    @Override
    @SuppressWarnings("ReferenceEquality") // The base must be the scope itself, not an equal value.
    public boolean appliesTo(EvalContext context) {
        return context.getBase() instanceof Mapper
                && context.getBase() == context.resolutionContext().getData()
                && context.getParams().isEmpty();
    }

    @Override
    public CompletionStage<Object> resolve(EvalContext context) {
        String name = context.getName();
        for (ResolutionContext scope = context.resolutionContext(); scope != null; scope = scope.getParent()) {
            Object data = scope.getData();
            if (data instanceof Mapper names) {
                CompletionStage<Object> found = names.appliesTo(name) ? names.getAsync(name) : null;
                if (found != null
                        && !(found instanceof CompletedStage<Object> done
                                && !done.isFailure()
                                && Results.isNotFound(done.get()))) {
                    return found;
                }
            } else if (data instanceof TemplateModel model && (name.equals("traefik") || name.equals("haproxy"))) {
                return CompletedStage.of(name.equals("traefik") ? model.traefik() : model.haproxy());
            } else if (data != null) {
                break;
            }
        }
        return Results.notFound();
    }
}
