package org.bolabaden.outrider.cli.checktraefik;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.bolabaden.outrider.blackbox.Sidecar;

/** Outrider comes, is stopped, comes again and is killed, while everybody asks. */
final class Trial {
    private static final Duration A_WHILE = Duration.ofSeconds(4);

    /** Longer than three failed checks in a row take, by which a backend goes out. */
    private static final Duration BESIDE = Duration.ofSeconds(Long.getLong("outrider.beside.seconds", 12));

    private final Map<SetUp, List<ClientResponses>> requests = new LinkedHashMap<>();

    /**
     * Makes it.
     *
     * @param programs the proxy and its backends, running
     * @param sidecar not started yet
     * @param atWork waits until the sidecar, which answers already, has met the proxy
     */
    static Trial of(
            List<SetUp> setUps, Loopback network, Programs programs, Sidecar sidecar, Consumer<Sidecar> atWork) {
        Trial trial = new Trial();
        for (SetUp setUp : setUps) {
            trial.requests.put(
                    setUp,
                    setUp.clients().stream()
                            .map(client -> new ClientResponses(client, network))
                            .toList());
        }
        List<ClientResponses> all =
                trial.requests.values().stream().flatMap(List::stream).toList();
        for (ClientResponses one : all) {
            await().atMost(Sidecar.TIMEOUT).untilAsserted(() -> {
                programs.areRunning();
                one.areAsExpected(8);
            });
        }
        try (Load load = new Load(all)) {
            load.during(Phase.BEFORE, A_WHILE);
            load.enter(Phase.STARTED);
            atWork.accept(sidecar.start());
            load.during(Phase.STARTED, BESIDE);
            sidecar.stop();
            load.during(Phase.STOPPED, A_WHILE);
            load.enter(Phase.STARTED_AGAIN);
            sidecar.start();
            load.during(Phase.STARTED_AGAIN, A_WHILE);
            sidecar.kill();
            load.during(Phase.KILLED, A_WHILE);
        }
        return trial;
    }

    Map<SetUp, List<ClientResponses>> requests() {
        return requests;
    }

    void changedNothingFor(SetUp setUp) {
        assertThat(requests.get(setUp))
                .as(setUp.files())
                .filteredOn(one -> one.different() + one.failed() > 0)
                .isEmpty();
    }
}
