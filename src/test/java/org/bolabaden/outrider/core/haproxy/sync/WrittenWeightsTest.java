package org.bolabaden.outrider.core.haproxy.sync;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.Collectors;
import org.bolabaden.outrider.core.haproxy.HaproxyProcess;
import org.bolabaden.outrider.core.haproxy.HaproxyVersion;
import org.bolabaden.outrider.core.haproxy.Plans;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A lowered share beside haproxy.cfg files as people write them. */
@Tag("slow")
class WrittenWeightsTest {
    private static final String HOST = "127.0.0.1";

    @AutoClose
    private DrivenHaproxy driven;

    private long sequence;

    private void start(String balance, String third) {
        driven = new DrivenHaproxy(HaproxyProcess.of(HaproxyVersion.V2_6)
                .backend(
                        "pool",
                        balance.replace(";", "\n"),
                        "server one 127.0.0.1:1",
                        "server two 127.0.0.1:2",
                        "server three 127.0.0.1:3 " + third)
                .start());
        driven.apply(Plans.service("pool")
                .ready(HOST, 1)
                .ready(HOST, 2)
                .ready(HOST, 3)
                .plan(++sequence));
    }

    private void lowerTheFirst(int percent) {
        driven.apply(Plans.service("pool")
                .lowered(HOST, 1, percent)
                .ready(HOST, 2)
                .ready(HOST, 3)
                .plan(++sequence));
    }

    private String weights() {
        return driven.haproxy.read().byBackend().get("pool").stream()
                .map(server -> Integer.toString(server.weight()))
                .collect(Collectors.joining(" "));
    }

    @ParameterizedTest
    @CsvSource({
        "balance roundrobin, '', 1 1 1, 11 101 101",
        "balance leastconn, weight 2, 1 1 2, 5 51 101",
        "balance random, '', 1 1 1, 11 101 101",
        "balance roundrobin, backup, 1 1 1, 11 101 1",
        "balance roundrobin;default-server weight 200, weight 256, 200 200 256, 19 196 251",
        "balance source;hash-type consistent, '', 1 1 1, 1 1 1"
    })
    void theOthersKeepTheirProportionsAndAStopLeavesTheFilesWeights(
            String balance, String third, String written, String managed) {
        start(balance, third);
        assertThat(weights()).isEqualTo(written);

        lowerTheFirst(10);
        assertThat(weights()).isEqualTo(managed);

        driven.reconcileLoop.close();
        assertThat(weights()).isEqualTo(written);
    }

    @Test
    void anOperatorsWeightStaysEvenIfItIsSetBetweenTwoOfOurs() {
        start("balance roundrobin;default-server weight 20", "");
        driven.haproxy.byHand("set weight pool/three 10");
        lowerTheFirst(10);
        assertThat(weights()).isEqualTo("20 20 10");

        driven.haproxy.byHand("set weight pool/one 7");
        lowerTheFirst(20);
        driven.reconcileLoop.close();

        assertThat(weights()).isEqualTo("7 20 10");
    }

    @Test
    void aServerThatServicesYamlLacksKeepsItsShare() {
        start("balance roundrobin;default-server weight 10", "");

        driven.apply(Plans.service("pool").lowered(HOST, 1, 20).ready(HOST, 2).plan(++sequence));

        assertThat(weights()).isEqualTo("21 101 101");
    }

    @Test
    void aServerThatGoesDownMeanwhileKeepsNoRaisedWeight() {
        start("balance roundrobin", "");
        lowerTheFirst(10);

        driven.apply(Plans.service("pool")
                .ready(HOST, 1)
                .ready(HOST, 2)
                .maint(HOST, 3)
                .plan(++sequence));

        assertThat(weights()).isEqualTo("1 1 1");
    }
}
