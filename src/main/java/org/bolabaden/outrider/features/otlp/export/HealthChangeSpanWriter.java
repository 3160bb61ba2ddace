package org.bolabaden.outrider.features.otlp.export;

import io.opentelemetry.api.common.AttributeKey;
import io.opentelemetry.api.common.Attributes;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.Tracer;
import io.opentelemetry.context.Context;
import java.time.Instant;
import org.bolabaden.outrider.core.health.verdicts.BackendVerdictChange;

/**
 * Writes a verdict's progress as a trace: a {@code verdict} span with the children {@code check}, {@code plan} and
 * {@code apply}.
 */
record HealthChangeSpanWriter(Tracer tracer) {
    private static final AttributeKey<String> SERVICE = AttributeKey.stringKey("outrider.service");
    private static final AttributeKey<String> BACKEND = AttributeKey.stringKey("outrider.backend");
    private static final AttributeKey<String> FROM = AttributeKey.stringKey("outrider.from");
    private static final AttributeKey<String> TO = AttributeKey.stringKey("outrider.to");
    private static final AttributeKey<String> REASON = AttributeKey.stringKey("outrider.reason");
    private static final AttributeKey<Long> PLAN = AttributeKey.longKey("outrider.plan");

    static Attributes about(BackendVerdictChange change) {
        return Attributes.builder()
                .put(SERVICE, change.backend().id().service().value())
                .put(BACKEND, change.backend().id().endpoint().toString())
                .put(FROM, change.before().status().word())
                .put(TO, change.after().status().word())
                .put(REASON, change.after().reason())
                .build();
    }

    void write(HealthChangeTrace trace) {
        Span root = tracer.spanBuilder("verdict")
                .setNoParent()
                .setStartTimestamp(trace.began())
                .setAllAttributes(trace.about())
                .startSpan();
        root.addEvent("judged", trace.judged());
        Context inside = Context.root().with(root);
        trace.check().ifPresent(check -> child(inside, "check", check.began(), check.ended(), Attributes.empty()));
        trace.planned().ifPresent(plan -> {
            Attributes number = Attributes.of(PLAN, plan.sequence());
            child(inside, "plan", plan.made().began(), plan.made().ended(), number);
            trace.proven().ifPresent(at -> child(inside, "apply", plan.made().ended(), at, number));
        });
        root.end(trace.ended());
    }

    private void child(Context parent, String name, Instant began, Instant ended, Attributes attributes) {
        tracer.spanBuilder(name)
                .setParent(parent)
                .setStartTimestamp(began)
                .setAllAttributes(attributes)
                .startSpan()
                .end(ended);
    }
}
