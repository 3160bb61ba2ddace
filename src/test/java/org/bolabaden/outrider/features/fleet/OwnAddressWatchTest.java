package org.bolabaden.outrider.features.fleet;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.bolabaden.outrider.support.events.Cause;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class OwnAddressWatchTest {
    private Instant now = Instant.EPOCH;
    private boolean assigned = true;
    private boolean listed = true;
    private boolean listensThere;
    private Set<String> troubles = Set.of();
    private int readings;
    private final OwnAddressWatch watch = new OwnAddressWatch(
            () -> Optional.of(new OwnAddressWatch.Input("alder", "10.8.0.1", listensThere, listed, troubles)), _ -> {
                readings++;
                return assigned;
            });

    private List<Cause> after(int seconds) {
        now = now.plusSeconds(seconds);
        return watch.causes(now);
    }

    @Test
    void theInterfacesAreReadAgainOnlyWhenSomethingNewFails() {
        IntStream.range(0, 100).forEach(_ -> after(5));
        assertThat(readings).isOne();

        assigned = false;
        troubles = Set.of("node alder");
        assertThat(after(1)).extracting(Cause::title).containsExactly("alder has lost its address 10.8.0.1");

        assigned = true;
        assertThat(after(2)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void anAddressThatTheNodeNeverHadIsLostOnlyIfItsApiListensThere(boolean listens) {
        assigned = false;
        listed = false;
        listensThere = listens;

        assertThat(after(0)).hasSize(listens ? 1 : 0);
    }
}
