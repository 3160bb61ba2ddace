package org.bolabaden.outrider.features.outputs.traefik.check;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.nio.file.Path;
import java.util.List;
import org.bolabaden.outrider.core.config.Templates;
import org.bolabaden.outrider.core.config.settings.NodeSettings.Template;
import org.bolabaden.outrider.features.outputs.render.check.CandidateOutput;
import org.bolabaden.outrider.features.outputs.traefik.Renderings;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Compares the CPU time of two sizes, so that neither the machine's speed nor its load decides. */
@Tag("slow")
class SizeTest {
    private static final int FEW = 250;
    private static final int TIMES = 8;

    @Test
    void theCostOfRenderingAndCheckingGrowsLikeTheNumberOfServices() {
        // The first run loads and compiles the code.
        cpuNanos(FEW);

        long few = cpuNanos(FEW);
        long many = cpuNanos(TIMES * FEW);

        // Linear growth gives 8, and quadratic growth 64.
        assertThat((double) many / few).isLessThan(3 * TIMES);
    }

    private static long cpuNanos(int services) {
        Renderings renderings = Renderings.on("node1.example.org");
        for (int i = 0; i < services; i++) {
            renderings.with(
                    Renderings.service("s" + i + ".example.org").local(80).peer(81));
        }
        Template template = Templates.of("builtin:traefik-http", Path.of("nowhere", "out.yaml"));
        ThreadMXBean threads = ManagementFactory.getThreadMXBean();
        long began = threads.getCurrentThreadCpuTime();
        CandidateOutput rendered = new CandidateOutput(template, Path.of("nowhere", ".x"), renderings.text());
        assertThat(new DynamicConfigurationCheck().errors(List.of(rendered))).isEmpty();
        return threads.getCurrentThreadCpuTime() - began;
    }
}
