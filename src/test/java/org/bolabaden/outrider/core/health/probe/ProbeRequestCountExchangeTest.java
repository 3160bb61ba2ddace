package org.bolabaden.outrider.core.health.probe;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.Optional;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.core.config.values.ServiceName;
import org.bolabaden.outrider.core.health.probe.ProbeRequestCountExchange.Checked;
import org.bolabaden.outrider.support.observe.RequestCounts;
import org.junit.jupiter.api.Test;

class ProbeRequestCountExchangeTest {
    private static final NodeName OWNER = new NodeName("alder");
    private static final Checked SHOP = new Checked(new ServiceName("shop.example.org"), false);

    private final ProbeRequestCountExchange checker = new ProbeRequestCountExchange();
    private final ProbeRequestCountExchange owner = new ProbeRequestCountExchange();

    @Test
    void theOwnerHearsOfEachCheckOnceAndOtherNodesOfNone() {
        checker.madeAt(OWNER, SHOP, 0.25);
        checker.madeAt(OWNER, SHOP, 0.25);
        owner.madeHere(SHOP, 0.5);

        assertThat(checker.takeFor(new NodeName("cedar"))).isEmpty();
        owner.heard(checker.takeFor(OWNER).orElseThrow());

        assertThat(owner.take()).isEqualTo(Map.of(SHOP, RequestCounts.timed(3, 1, false)));
        assertThat(checker.takeFor(OWNER)).isEmpty();
        assertThat(owner.take()).isEmpty();
    }

    @Test
    void manyCountsTakeSeveralShortHeaders() {
        for (int site = 0; site < 1_000; site++) {
            checker.madeAt(OWNER, new Checked(new ServiceName("site" + site + ".example.org"), true), 0.001);
        }

        for (Optional<String> next = checker.takeFor(OWNER); next.isPresent(); next = checker.takeFor(OWNER)) {
            assertThat(next.get()).hasSizeLessThan(4_000);
            owner.heard(next.get());
        }

        assertThat(owner.take()).hasSize(1_000);
    }

    @Test
    void whatCannotBeReadIsLeftOut() {
        owner.heard(
                ",a b/ok/1/1,shop.example.org/ok/-1/0,shop.example.org/ok/99999999999999999999/0,shop.example.org/ok/2/0");

        assertThat(owner.take()).isEqualTo(Map.of(SHOP, RequestCounts.timed(2, 0, false)));
    }
}
