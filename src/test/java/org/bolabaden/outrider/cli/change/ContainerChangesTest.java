package org.bolabaden.outrider.cli.change;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Set;
import org.bolabaden.outrider.features.fleet.docker.Container;
import org.bolabaden.outrider.features.fleet.docker.ContainerRun;
import org.bolabaden.outrider.features.fleet.docker.ContainerState;
import org.bolabaden.outrider.features.fleet.docker.ContainerState.Kind;
import org.junit.jupiter.api.Test;

/** What a redeploy makes of the containers that its command leaves. */
class ContainerChangesTest {

    private final List<ContainerRun> before =
            List.of(run("web", "1", Kind.RUNS, 0), run("worker", "1", Kind.RUNS, 4), run("db", "17", Kind.RUNS, 0));

    /** The image's version makes the id. All but the database run one image, and all but the worker keep data. */
    private static ContainerRun run(String service, String version, Kind kind, int restarts) {
        Container container = ProjectContainers.container("shop", service, List.of());
        return new ContainerRun(
                service + version,
                (service.equals("db") ? "postgres" : "shop"),
                (service.equals("db") ? "postgres:" : "shop:") + version,
                container,
                new ContainerState(kind, container.place(), service + " is " + kind),
                "start " + restarts,
                restarts,
                List.of(),
                !service.equals("worker"));
    }

    private ContainerChanges after(ContainerRun... now) {
        return new ContainerChanges(before, List.of(now));
    }

    @Test
    void aNewContainerHasCrashedOnceItHasEndedOrWasRestarted() {
        assertThat(after(run("web", "2", Kind.CRASHED, 0)).crashed()).containsValue("web is CRASHED");
        assertThat(after(run("web", "2", Kind.STOPPED, 0)).crashed()).containsValue("web is STOPPED");
        assertThat(after(run("web", "2", Kind.RUNS, 1)).crashed())
                .containsValue("shop-web-1 has crashed, and Docker has restarted it");
    }

    @Test
    void aJobThatEndsWellAnOldContainersEndAndEarlierRestartsAreNoCrash() {
        assertThat(after(
                                run("migrate", "2", Kind.STOPPED, 0),
                                run("web", "1", Kind.CRASHED, 0),
                                run("worker", "1", Kind.RUNS, 4))
                        .crashed())
                .isEmpty();
        assertThat(after(run("migrate", "2", Kind.CRASHED, 0)).crashed()).hasSize(1);
    }

    @Test
    void aRollbackLeavesADatabaseThatHasStartedWellAtItsNewImage() {
        ContainerChanges changes = after(
                run("web", "2", Kind.CRASHED, 0), run("worker", "2", Kind.RUNS, 0), run("db", "18", Kind.RUNS, 0));

        assertThat(changes.toRestore(Set.of("shop-web-1")))
                .extracting(ContainerRun::id)
                .containsExactly("worker1", "web1");
        assertThat(changes.toRestore(Set.of("shop-web-1", "shop-db-1")))
                .extracting(ContainerRun::id)
                .contains("db17");
    }

    @Test
    void aContainerThatWasNotReplacedHasNothingToRollBack() {
        assertThat(after(run("web", "1", Kind.CRASHED, 1), before.get(1), before.get(2))
                        .toRestore(Set.of("shop-web-1")))
                .isEmpty();
    }

    @Test
    void aContainerThatIsGoneWithoutASuccessorComesBack() {
        assertThat(after(before.get(1)).toRestore(Set.of("shop-web-1"))).containsExactly(before.get(2), before.get(0));
    }

    @Test
    void anImageIsNamedByItsTagAndByItsIdOnlyIfThatHasMoved() {
        assertThat(after(before.get(1), before.get(2)).earlierImages()).isEqualTo(" (the image was shop)");
        assertThat(after(run("web", "2", Kind.CRASHED, 0), before.get(1), before.get(2))
                        .earlierImages())
                .isEqualTo(" (the image was shop with the id shop:1)");
    }
}
