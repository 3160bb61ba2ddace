package org.bolabaden.outrider.acceptance;

import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import java.io.IOException;
import java.util.List;
import org.bolabaden.outrider.support.observe.GuardsOrWrites;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

/**
 * The first user's six checklist items and three failure stories, on his own files. The stopped sync is in both of his
 * lists.
 */
@GuardsOrWrites
class SeedStories {
    @AutoClose
    private TestCluster stage;

    @TestFactory
    List<DynamicTest> onHisOwnFiles() throws IOException {
        stage = new TestCluster(new SeedSetUp());
        SanityChecklist checklist = new SanityChecklist(stage);
        FailureStories stories = new FailureStories(stage);
        return List.of(
                dynamicTest("every node returns the site", checklist::everyNodeReturnsTheSite),
                dynamicTest("every node returns Dozzle", checklist::everyNodeReturnsDozzleFromTheNodeThatRunsIt),
                dynamicTest("a backend is killed", checklist::aKilledContainerIsTakenOutAndTrafficShifts),
                dynamicTest("services.yaml stops syncing", checklist::stoppingTheRegistrySyncIsNoOutage),
                dynamicTest("TLS is renewed", checklist::certificatesAreRenewedByDns01WithoutDowntime),
                dynamicTest("the Redis primary restarts", checklist::aRestartedRedisPrimaryIsFollowedByTheProxies),
                dynamicTest("a node dies silently", stories::aNodeDiesSilently),
                dynamicTest("a node loses its power", stories::aNodeLosesItsPower),
                dynamicTest("a service moves", stories::dozzleMovesFromNode3ToNode1));
    }
}
