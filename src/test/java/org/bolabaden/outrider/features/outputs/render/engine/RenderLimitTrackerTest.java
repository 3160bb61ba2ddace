package org.bolabaden.outrider.features.outputs.render.engine;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quarkus.qute.Engine;
import io.quarkus.qute.TemplateNode.Origin;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class RenderLimitTrackerTest {
    private static final Origin AT =
            Engine.builder().build().parse("text").getNodes().getFirst().getOrigin();

    private final RenderLimitTracker limits = new RenderLimitTracker(new RenderLimits(1024, Duration.ofMillis(200)));

    @Test
    void timeWithoutAProcessorDoesNotCount() throws InterruptedException {
        // Awaits nothing: it is the time that must not count, and more of it does no harm.
        Thread.sleep(400);

        assertThatCode(() -> limits.step(AT)).doesNotThrowAnyException();
    }

    @Test
    void theNextRenderingHasTheWholeLimitsAgain() {
        limits.make(AT, 2048);
        limits.hold(AT, 1024);
        workWithoutEndIsEnded();

        limits.renew();

        assertThatCode(() -> {
                    limits.step(AT);
                    limits.make(AT, 1);
                    limits.text(AT).append("more");
                })
                .doesNotThrowAnyException();
    }

    @Test
    void workWithoutEndIsEnded() {
        assertThatThrownBy(() -> {
                    while (true) {
                        limits.step(AT);
                    }
                })
                .hasMessageContaining("longer than 0.2 s");
    }
}
