package org.bolabaden.outrider.core.report.api.json;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import org.bolabaden.outrider.core.config.RegistrySection;
import org.bolabaden.outrider.core.config.Service;
import org.bolabaden.outrider.core.config.routes.CopyPolicy;
import org.bolabaden.outrider.core.config.settings.TcpBindAddresses;
import org.bolabaden.outrider.core.config.values.ServiceName;
import org.bolabaden.outrider.support.events.Cause;
import org.bolabaden.outrider.support.events.CauseKind;
import org.junit.jupiter.api.Test;

/** The lines with which a container reaches a tcp service, and what keeps them from working. */
class ContainerAccessFactoryTest {
    private static final Service DB = Service.ofContainers(
            new ServiceName("db"), RegistrySection.TCP, OptionalInt.of(5432), List.of(), CopyPolicy.UNSAID);

    private static ContainerAccess access(List<String> bound, Cause... causes) {
        return new ContainerAccessFactory(
                        new TcpBindAddresses(bound),
                        () -> Optional.of(InetAddress.ofLiteral("172.17.0.1")),
                        () -> List.of(causes))
                .of(DB)
                .orElseThrow();
    }

    @Test
    void theLinesHaveTheServicesNameAndNoAddress() {
        assertThat(List.of(List.of("10.8.0.1", "172.17.0.1"), List.of("*"), List.<String>of()))
                .map(ContainerAccessFactoryTest::access)
                .containsOnly(new ContainerAccess(
                        "db:5432", "extra_hosts: [\"db:host-gateway\"]", "--add-host db:host-gateway", List.of()));
    }

    @Test
    void aNodeThatDoesNotListenAtDockersAddressGetsTheLineForItsSettings() {
        assertThat(access(List.of("10.8.0.1")).faults())
                .singleElement()
                .satisfies(fault -> assertThat(fault.next()).contains("tcp_bind: [\"10.8.0.1\", \"172.17.0.1\"]"));
    }

    @Test
    void onlyTheCausesOnTheWayToThisServiceAreRepeated() {
        ContainerAccess access = access(
                List.of(),
                Cause.ofService(CauseKind.CLOSED_PORT, "db", "", "it is closed", "Open it.")
                        .began(Instant.EPOCH),
                Cause.ofService(CauseKind.CLOSED_PORT, "cache", "", "another is closed", "")
                        .began(Instant.EPOCH),
                Cause.ofService(CauseKind.DATA_LOSS, "db", "", "it lost data", "")
                        .began(Instant.EPOCH));

        assertThat(access.faults()).containsExactly(new ContainerAccess.Fault("it is closed", "Open it."));
    }
}
