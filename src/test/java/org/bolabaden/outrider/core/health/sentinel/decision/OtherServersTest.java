package org.bolabaden.outrider.core.health.sentinel.decision;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bolabaden.outrider.core.health.sentinel.decision.FailoverFixture.NEW;
import static org.bolabaden.outrider.core.health.sentinel.decision.FailoverFixture.OLD;
import static org.bolabaden.outrider.core.health.sentinel.decision.FailoverFixture.OTHER;

import java.util.Map;
import java.util.stream.Collectors;
import org.bolabaden.outrider.support.names.Endpoint;
import org.junit.jupiter.api.Test;

class OtherServersTest {

    private final FailoverFixture scene =
            FailoverFixture.calm().replica(NEW, OLD).replica(OTHER, OLD);

    private Map<Endpoint, Precaution> precautions() {
        return scene.follower().primary().precautions().entrySet().stream()
                .collect(Collectors.toMap(entry -> entry.getKey().endpoint(), Map.Entry::getValue));
    }

    @Test
    void aFormerPrimaryIsARivalUntilItIsAReplica() {
        assertThat(precautions()).isEmpty();

        scene.after(3).master(NEW).all(NEW, 2);
        assertThat(precautions()).isEqualTo(Map.of(OLD, Precaution.RIVAL));
        scene.master(OLD);
        assertThat(precautions()).isEqualTo(Map.of(OLD, Precaution.RIVAL));
        scene.replica(OLD, NEW);
        assertThat(precautions()).isEmpty();
    }

    @Test
    void theSentinelsChoiceIsUnjudgedWhileItTellsThisNodeNoRole() {
        scene.after(3).all(NEW, 2);

        assertThat(precautions()).isEqualTo(Map.of(OLD, Precaution.RIVAL, NEW, Precaution.UNJUDGED));
    }

    @Test
    void withoutTheSentinelsTheOthersAreUnjudgedOnlyOnceThePrimaryIsSilentToo() {
        scene.loses(1).loses(2).master(NEW);
        assertThat(precautions()).isEqualTo(Map.of(NEW, Precaution.RIVAL));

        scene.after(3);
        assertThat(precautions()).isEqualTo(Map.of(NEW, Precaution.UNJUDGED, OTHER, Precaution.UNJUDGED));
    }
}
