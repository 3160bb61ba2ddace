package org.bolabaden.outrider.features.outputs.render;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import org.bolabaden.outrider.core.config.settings.NodeSettings.Template;
import org.bolabaden.outrider.support.observe.LowerCaseEnum;

/** Counts the results of rendering each template, for Prometheus: {@code outrider_render_total{template,result}}. */
public final class RenderMetrics {
    private final MeterRegistry registry;

    /** The result of one attempt to update an output, as the metrics count it. */
    enum Result implements LowerCaseEnum {
        /** The output was written. */
        SUCCESS,
        /** The template failed, or a check, the disk or the reload refused the output. */
        FAILURE,
        /** A user's edit of the output was left alone. */
        HELD,
        /** The output was already as rendered. */
        UNCHANGED
    }

    /** Creates the metrics. A template's counter is registered when it is first counted. */
    public RenderMetrics(MeterRegistry registry) {
        this.registry = registry;
    }

    void count(Template template, Result result) {
        Counter.builder("outrider.render")
                .description("Template renderings, by result.")
                .tag("template", label(template))
                .tag("result", result.word())
                .register(registry)
                .increment();
    }

    private static String label(Template template) {
        String input = template.input();
        return input.startsWith(Template.BUILTIN) ? input : input.substring(input.lastIndexOf('/') + 1);
    }
}
