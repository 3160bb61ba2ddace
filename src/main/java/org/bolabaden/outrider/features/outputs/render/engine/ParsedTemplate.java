package org.bolabaden.outrider.features.outputs.render.engine;

import io.quarkus.qute.CompletedStage;
import io.quarkus.qute.Engine;
import io.quarkus.qute.EngineBuilder;
import io.quarkus.qute.EvalContext;
import io.quarkus.qute.EvalSectionHelper;
import io.quarkus.qute.Expression;
import io.quarkus.qute.IncludeSectionHelper;
import io.quarkus.qute.LoopSectionHelper;
import io.quarkus.qute.Mapper;
import io.quarkus.qute.ReflectionValueResolver;
import io.quarkus.qute.ResolutionContext;
import io.quarkus.qute.Results;
import io.quarkus.qute.SectionHelperFactory.SectionInitContext;
import io.quarkus.qute.Template;
import io.quarkus.qute.TemplateNode.Origin;
import io.quarkus.qute.ValueResolver;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.bolabaden.outrider.features.outputs.render.model.TemplateModel;
import org.bolabaden.outrider.support.files.ProxyConfigQuoting;
import org.bolabaden.outrider.support.observe.ProgramOutputRedactor;
import org.jspecify.annotations.Nullable;

/**
 * A template that is parsed at its first rendering. It has an engine of its own, so that one template's definitions do
 * not reach another. Not thread-safe.
 */
final class ParsedTemplate {
    private final String input;
    private final String source;
    private final IncludedTemplateFiles files;
    private final UndefinedTemplateVariableTracker misses = new UndefinedTemplateVariableTracker();
    private final RenderLimitTracker tracker;
    private final Engine engine;
    private @Nullable Template template;

    ParsedTemplate(String input, String source, RenderLimits limits, Optional<PerServiceRenderedTextCache> kept) {
        this.input = input;
        this.source = source;
        this.files = new IncludedTemplateFiles(input);
        this.tracker = new RenderLimitTracker(limits);
        this.engine = engine(limits, kept);
    }

    String render(TemplateModel model) throws TemplateException {
        try {
            if (template == null) {
                template = engine.parse(source, null, input);
            } else {
                tracker.renew();
            }
            RenderedSectionText text = tracker.whole(template.getRootNode().getOrigin());
            RenderLimitTracker.now(template.data(model).consume(text::append));
            return text.text();
        } catch (RuntimeException | OutOfMemoryError | StackOverflowError error) {
            throw new TemplateErrorText(files, misses, ProgramOutputRedactor.about(source)).of(input, error);
        } finally {
            misses.forget();
        }
    }

    /** Returns the files that the template has included, and those that it did not find. */
    Set<Path> included() {
        return files.searched();
    }

    private Engine engine(RenderLimits limits, Optional<PerServiceRenderedTextCache> kept) {
        EngineBuilder builder = Engine.builder().addDefaults();
        builder.addSectionHelper(new RenderLimitQuteSectionFactory(
                new LoopSectionHelper.Factory(), context -> LoopSection.of(tracker, kept, context)));
        builder.addSectionHelper(RenderLimitQuteSectionFactory.nested(new IncludeSyntax(files), tracker));
        builder.addSectionHelper(RenderLimitQuteSectionFactory.nested(new EvalSectionHelper.Factory(), tracker));
        builder.addLocator(files);
        builder.addValueResolver(new TemplateVariableLookup());
        ValueResolver methods = new ReflectionValueResolver();
        builder.addValueResolver(new StringSizeGuard(new StringTimeGuard(methods, tracker), limits, tracker));
        builder.addValueResolver(new StringTimeGuard(methods, tracker));
        builder.addValueResolver(methods);
        builder.addValueResolver(quoting("haproxy", ProxyConfigQuoting::haproxy));
        builder.addValueResolver(quoting("yaml", ProxyConfigQuoting::yaml));
        builder.addValueResolver(misses);
        return builder.strictRendering(true)
                .removeStandaloneLines(true)
                .useAsyncTimeout(false)
                .build();
    }

    private static ValueResolver quoting(String name, Function<String, String> quote) {
        return ValueResolver.builder()
                .applyToBaseClass(String.class)
                .applyToName(name)
                .resolveSync((EvalContext context) -> quote.apply((String) context.getBase()))
                .build();
    }

    /**
     * Reads {@code {#include file /}} and {@code {#include file$fragment /}}, so that the file is one beside the template.
     */
    static final class IncludeSyntax extends IncludeSectionHelper.Factory {
        private static final Pattern WITH_FRAGMENT = Pattern.compile("(.*)(\\$[a-zA-Z0-9_]+)");

        private final IncludedTemplateFiles files;

        IncludeSyntax(IncludedTemplateFiles files) {
            this.files = files;
        }

        @Override
        protected @Nullable String getTemplateId(SectionInitContext context) {
            String written = super.getTemplateId(context);
            if (written == null) {
                return null;
            }
            Matcher fragment = WITH_FRAGMENT.matcher(written);
            String name = fragment.matches() ? fragment.group(1) : written;
            // An include without a file name refers to a fragment of the template itself.
            return name.isEmpty() ? written : find(context, name) + written.substring(name.length());
        }

        private String find(SectionInitContext context, String name) {
            try {
                return files.find(context.getOrigin().getTemplateId(), name);
            } catch (TemplateException refused) {
                throw io.quarkus.qute.TemplateException.builder()
                        .message("{refused}")
                        .argument("refused", refused.getMessage())
                        .origin(context.getOrigin())
                        .build();
            }
        }
    }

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
                    last.getOrigin(),
                    String.valueOf(RenderLimitTracker.now(result)).length());
            return result;
        }
    }

    /**
     * Finds the first name of an expression in the loops and {@code let}s around it. Qute does that too, but asks each of
     * its twenty resolvers at each level, which was most of a rendering's time. What is not found here is left to Qute.
     */
    static final class TemplateVariableLookup implements ValueResolver {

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
                case "matches/1" ->
                    CompletedStage.of(pattern(call).matcher(text).matches());
                case "replaceAll/2" ->
                    CompletedStage.of(pattern(call).matcher(text).replaceAll(argument(call, 1)));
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
}
