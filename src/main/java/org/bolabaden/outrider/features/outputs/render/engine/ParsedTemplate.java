package org.bolabaden.outrider.features.outputs.render.engine;

import io.quarkus.qute.Engine;
import io.quarkus.qute.EngineBuilder;
import io.quarkus.qute.EvalContext;
import io.quarkus.qute.EvalSectionHelper;
import io.quarkus.qute.LoopSectionHelper;
import io.quarkus.qute.ReflectionValueResolver;
import io.quarkus.qute.Template;
import io.quarkus.qute.ValueResolver;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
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
}
