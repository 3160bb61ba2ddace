package org.bolabaden.outrider.core.health.drain;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.bolabaden.outrider.core.config.Backend;
import org.bolabaden.outrider.core.config.Registry;
import org.bolabaden.outrider.core.config.Service;
import org.bolabaden.outrider.core.config.TestBackends;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.core.config.values.ServiceName;
import org.junit.jupiter.api.Test;

class DrainTargetParserTest {
    private static final Backend ONE = TestBackends.peer("site", "node1.bolabaden.org", 80);
    private static final Backend TWO = TestBackends.peer("site", "node2.bolabaden.org", 80);
    private static final Backend SIX = TestBackends.peer("site", "fd00::6", 80);
    private static final Backend CLASH = TestBackends.peer("node2.bolabaden.org", "node3", 443);
    private static final Registry REGISTRY =
            TestBackends.registry(TestBackends.service(ONE, TWO, SIX), TestBackends.service(CLASH));

    private static DrainTargetParser.Result find(String text) {
        return new DrainTargetParser(REGISTRY, Optional.empty()).find(text, Drains.NONE);
    }

    private static DrainTargetParser.Result found(DrainTarget target) {
        return new DrainTargetParser.Found(target);
    }

    @Test
    void nodesServicesAndBackendsAreFoundInWhateverCase() {
        assertThat(find("NODE1.bolabaden.org")).isEqualTo(found(new DrainTarget.OfNode(ONE.node())));
        assertThat(find("Site")).isEqualTo(found(new DrainTarget.OfService(new ServiceName("site"))));
        assertThat(find("site/node1.bolabaden.org:80")).isEqualTo(found(new DrainTarget.OfBackend(ONE.id())));
    }

    @Test
    void anAddressWithColonsIsFoundWithBracketsAndWithout() {
        assertThat(find("site/[fd00::6]:80")).isEqualTo(found(new DrainTarget.OfBackend(SIX.id())));
        assertThat(find("site/fd00::6:80")).isEqualTo(found(new DrainTarget.OfBackend(SIX.id())));
    }

    @Test
    void theFirstPartOfANodesNameIsEnough() {
        assertThat(find("node1")).isEqualTo(found(new DrainTarget.OfNode(ONE.node())));
    }

    @Test
    void aNameThatIsANodeAndAServiceIsNotGuessed() {
        assertThat(find("node2.bolabaden.org"))
                .isEqualTo(new DrainTargetParser.Ambiguous(
                        "'node2.bolabaden.org' is the node node2.bolabaden.org and the service"
                                + " node2.bolabaden.org: say which, with kind=node or kind=service"));
        assertThat(new DrainTargetParser(REGISTRY, Optional.of(DrainTarget.Kind.NODE)).find("node2.bolabaden.org"))
                .isEqualTo(found(new DrainTarget.OfNode(TWO.node())));
    }

    @Test
    void whatIsNotThereIsAnsweredWithWhatIs() {
        assertThat(find("nobody"))
                .isEqualTo(new DrainTargetParser.Unknown("no node, service or backend 'nobody'; nodes: fd00::6,"
                        + " node1.bolabaden.org, node2.bolabaden.org, node3"));
        assertThat(find("site/node9:80")).isInstanceOf(DrainTargetParser.Unknown.class);
        assertThat(find("")).isInstanceOf(DrainTargetParser.Unknown.class);
    }

    @Test
    void whatIsDrainedIsFoundAfterItLeftTheRegistry() {
        DrainTarget gone = new DrainTarget.OfNode(new NodeName("gone"));
        Drains drains = Drains.NONE.with(
                new Drain(gone, Optional.empty(), Instant.EPOCH, Optional.empty(), false, new NodeName("here")));

        assertThat(new DrainTargetParser(REGISTRY, Optional.empty()).find("gone", drains))
                .isEqualTo(found(gone));
    }

    @Test
    void anAliasStandsForItsService() {
        Service aliased =
                TestBackends.service(List.of(ONE), List.of("www.site"), Optional.empty(), List.of(), Optional.empty());
        DrainTargetParser parser = new DrainTargetParser(TestBackends.registry(aliased), Optional.empty());

        assertThat(parser.find("WWW.site")).isEqualTo(found(new DrainTarget.OfService(aliased.name())));
        assertThat(parser.find("www.site/node1.bolabaden.org:80"))
                .isEqualTo(found(new DrainTarget.OfBackend(ONE.id())));
        assertThat(parser.find("ww.site")).isInstanceOf(DrainTargetParser.Unknown.class);
    }

    @Test
    void aBackendOfAnotherServiceIsNotMeant() {
        Backend copy = TestBackends.peer("other", "node1.bolabaden.org", 80);
        DrainTargetParser parser = new DrainTargetParser(
                TestBackends.registry(TestBackends.service(ONE), TestBackends.service(copy)), Optional.empty());

        assertThat(parser.find("other/node1.bolabaden.org:80")).isEqualTo(found(new DrainTarget.OfBackend(copy.id())));
        assertThat(parser.find("/node1.bolabaden.org:80")).isInstanceOf(DrainTargetParser.Unknown.class);
    }

    @Test
    void theFirstPartOfAnAddressIsNoName() {
        Backend address = TestBackends.peer("site", "10.0.0.1", 80);
        DrainTargetParser parser =
                new DrainTargetParser(TestBackends.registry(TestBackends.service(address)), Optional.empty());

        assertThat(parser.find("10")).isInstanceOf(DrainTargetParser.Unknown.class);
        assertThat(parser.find("10.0.0.1")).isEqualTo(found(new DrainTarget.OfNode(address.node())));
    }

    @Test
    void whatIsDrainedByTwoNodesIsFoundOnceAndOnlyAsTheKindThatIsWanted() {
        DrainTarget gone = new DrainTarget.OfNode(new NodeName("gone"));
        Drain here = new Drain(gone, Optional.empty(), Instant.EPOCH, Optional.empty(), false, new NodeName("here"));
        Drain there = new Drain(gone, Optional.empty(), Instant.EPOCH, Optional.empty(), false, new NodeName("there"));
        Drains drains = new Drains(List.of(here, there));

        assertThat(new DrainTargetParser(REGISTRY, Optional.empty()).find("GONE", drains))
                .isEqualTo(found(gone));
        assertThat(new DrainTargetParser(REGISTRY, Optional.of(DrainTarget.Kind.SERVICE)).find("gone", drains))
                .isInstanceOf(DrainTargetParser.Unknown.class);
    }

    @Test
    void aMistypedServiceIsAnsweredWithTheOneThatIsMeant() {
        assertThat(DrainTargetParser.noService("sitte", REGISTRY))
                .isEqualTo("no service or alias 'sitte'; did you mean 'site'?");
        assertThat(DrainTargetParser.noService("shop.bolabaden.org", REGISTRY)).doesNotContain("did you mean");
    }

    @Test
    void anAddressIsNeverSuggested() {
        Registry registry = TestBackends.registry(TestBackends.service(TestBackends.peer("100.64.0.1", "node1", 80)));

        assertThat(DrainTargetParser.noService("100.64.0.2", registry)).doesNotContain("did you mean");
    }
}
