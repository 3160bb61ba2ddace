package org.bolabaden.outrider.features.outputs.render.engine;

import io.quarkus.qute.Scope;
import io.quarkus.qute.SectionHelper;
import io.quarkus.qute.SectionHelperFactory;
import io.quarkus.qute.SectionHelperFactory.SectionInitContext;
import io.quarkus.qute.TemplateNode.Origin;
import java.util.List;
import java.util.function.Function;

/**
 * A template section that has the syntax of one of Qute's own, and is evaluated within a {@link RenderLimitTracker}.
 *
 * @param syntax Qute's factory for that section
 * @param make creates the helper that evaluates the section
 */
record RenderLimitQuteSectionFactory(SectionHelperFactory<?> syntax, Function<SectionInitContext, SectionHelper> make)
        implements SectionHelperFactory<SectionHelper> {
    /** Wraps a section that contains another template, such as an include, so that its nesting is limited. */
    static RenderLimitQuteSectionFactory nested(SectionHelperFactory<?> section, RenderLimitTracker limits) {
        return new RenderLimitQuteSectionFactory(section, context -> {
            SectionHelper helper = section.initialize(context);
            Origin origin = context.getOrigin();
            return resolution ->
                    RenderLimitTracker.stage(() -> limits.nested(origin, () -> helper.resolve(resolution)));
        });
    }

    @Override
    public SectionHelper initialize(SectionInitContext context) {
        return make.apply(context);
    }

    @Override
    public List<String> getDefaultAliases() {
        return syntax.getDefaultAliases();
    }

    @Override
    public ParametersInfo getParameters() {
        return syntax.getParameters();
    }

    @Override
    public List<String> getBlockLabels() {
        return syntax.getBlockLabels();
    }

    @Override
    public boolean treatUnknownSectionsAsBlocks() {
        return syntax.treatUnknownSectionsAsBlocks();
    }

    @Override
    public Scope initializeBlock(Scope outer, BlockInfo block) {
        return syntax.initializeBlock(outer, block);
    }

    @Override
    public MissingEndTagStrategy missingEndTagStrategy() {
        return syntax.missingEndTagStrategy();
    }
}
