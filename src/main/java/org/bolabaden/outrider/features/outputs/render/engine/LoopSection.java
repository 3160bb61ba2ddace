package org.bolabaden.outrider.features.outputs.render.engine;

import io.quarkus.qute.CompletedStage;
import io.quarkus.qute.Expression;
import io.quarkus.qute.Mapper;
import io.quarkus.qute.ResultNode;
import io.quarkus.qute.Results;
import io.quarkus.qute.SectionBlock;
import io.quarkus.qute.SectionHelper;
import io.quarkus.qute.SectionHelperFactory.SectionInitContext;
import io.quarkus.qute.TemplateException;
import io.quarkus.qute.TemplateNode.Origin;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.bolabaden.outrider.features.outputs.render.model.HopRouter;
import org.bolabaden.outrider.features.outputs.render.model.ServiceModel;
import org.jspecify.annotations.Nullable;

/**
 * Qute's {@code {#for}} and {@code {#each}}, within a {@link RenderLimitTracker}. Qute's own loop reserves a list as
 * long as the number that it counts to, and keeps the nodes of every iteration to the end.
 *
 * @param kept each service's text from the last rendering; empty if nothing is kept
 * @param alias the name of the loop's variable
 * @param otherwise the block of {@code {#else}}; null if there is none
 */
record LoopSection(
        RenderLimitTracker limits,
        Optional<PerServiceRenderedTextCache> kept,
        String alias,
        Expression iterable,
        @Nullable SectionBlock otherwise,
        Origin origin)
        implements SectionHelper {

    /** Creates the loop from the parameters that Qute has parsed. */
    static LoopSection of(
            RenderLimitTracker limits, Optional<PerServiceRenderedTextCache> kept, SectionInitContext context) {
        return new LoopSection(
                limits,
                kept,
                context.getParameterOrDefault("alias", "it"),
                context.getExpression("iterable"),
                context.getBlock("else"),
                context.getOrigin());
    }

    @Override
    public CompletionStage<ResultNode> resolve(SectionResolutionContext context) {
        return RenderLimitTracker.stage(() -> text(context));
    }

    private ResultNode text(SectionResolutionContext context) {
        RenderedSectionText text = limits.text(origin);
        Object over = RenderLimitTracker.now(context.evaluate(iterable));
        Iterator<?> elements = over == null ? Collections.emptyIterator() : elements(over);
        if (over != null && otherwise != null && !elements.hasNext()) {
            text.add(RenderLimitTracker.now(context.execute(otherwise, context.resolutionContext())));
        }
        for (int index = 0; elements.hasNext(); index++) {
            limits.step(origin);
            Element element = new Element(alias, elements.next(), index, elements.hasNext());
            if (kept.isPresent() && element.value() instanceof ServiceModel service) {
                text.append(kept.get().of(origin.getLine(), service, () -> textOf(context, element)));
            } else if (kept.isPresent() && element.value() instanceof HopRouter route) {
                text.append(kept.get().of(origin.getLine(), route, () -> textOf(context, element)));
            } else {
                text.add(iteration(context, element));
            }
        }
        return text;
    }

    private static String textOf(SectionResolutionContext context, Element element) {
        StringBuilder text = new StringBuilder();
        iteration(context, element).process(text::append);
        return text.toString();
    }

    private static ResultNode iteration(SectionResolutionContext context, Element element) {
        return RenderLimitTracker.now(
                context.execute(context.resolutionContext().createChild(element, null)));
    }

    private Iterator<?> elements(Object over) {
        return switch (over) {
            case Integer number -> IntStream.rangeClosed(1, number).iterator();
            case Long number -> LongStream.rangeClosed(1, number).iterator();
            case Iterable<?> iterable -> iterable.iterator();
            case Iterator<?> iterator -> iterator;
            case Map<?, ?> map -> map.entrySet().iterator();
            case Stream<?> stream -> stream.sequential().iterator();
            case Object[] array -> List.of(array).iterator();
            default ->
                throw TemplateException.builder()
                        .message("`{expression}` is {kind}, which a loop cannot go through; expected a list")
                        .argument("expression", iterable.toOriginalString())
                        .argument("kind", TemplateTypeNames.oneOf(over.getClass()))
                        .origin(iterable.getOrigin())
                        .build();
        };
    }

    /** The variables that the loop's block sees in one iteration. */
    private record Element(String alias, @Nullable Object value, int index, boolean hasNext) implements Mapper {

        @Override
        public boolean appliesTo(String key) {
            return key.startsWith(alias);
        }

        @Override
        public CompletionStage<Object> getAsync(String key) {
            if (key.equals(alias)) {
                return CompletedStage.of(value);
            }
            boolean odd = index % 2 == 0;
            return switch (key.startsWith(alias + "_") ? key.substring(alias.length() + 1) : "") {
                case "count" -> CompletedStage.of(index + 1);
                case "index" -> CompletedStage.of(index);
                case "indexParity" -> CompletedStage.of(odd ? "odd" : "even");
                case "odd", "isOdd" -> CompletedStage.of(odd);
                case "even", "isEven" -> CompletedStage.of(!odd);
                case "hasNext" -> CompletedStage.of(hasNext);
                case "isLast" -> CompletedStage.of(!hasNext);
                case "isFirst" -> CompletedStage.of(index == 0);
                default -> Results.notFound(key);
            };
        }

        @Override
        public Set<String> mappedKeys() {
            return Set.of(alias);
        }
    }
}
