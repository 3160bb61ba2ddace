package org.bolabaden.outrider.core.health.standby;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.bolabaden.outrider.core.config.Backend;
import org.bolabaden.outrider.core.config.Service;
import org.bolabaden.outrider.core.config.load.ConfigurationFiles;
import org.bolabaden.outrider.core.health.followed.HaproxyServerReport;
import org.bolabaden.outrider.core.health.followed.HaproxyServerReport.Outcome;
import org.bolabaden.outrider.core.health.followed.HaproxyServerReport.State;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PrimaryStandbyServiceDetectorTest {
    private final PrimaryStandbyServiceDetector pools = new PrimaryStandbyServiceDetector();
    private Service service;

    @BeforeEach
    void twoDatabases(@TempDir Path directory) throws Exception {
        service = new ConfigurationFiles(directory)
                .with("services.yaml", "tcp: {db: {port: 3306, backends: ['a:3306', 'b:3306']}}")
                .service("db");
    }

    private static HaproxyServerReport report(Outcome response) {
        return new HaproxyServerReport(
                response.fails() ? State.DOWN : State.UP, response, HaproxyServerReport.Purpose.PERHAPS_ROLE, "");
    }

    private boolean isByRoleAfter(int second, Outcome first, Outcome other) {
        Backend last = service.backends().getLast();
        pools.observe(
                List.of(service),
                Map.of(service.backends().getFirst().id(), report(first), last.id(), report(other)),
                Instant.ofEpochSecond(second));
        return pools.asksRole(last, report(other));
    }

    @Test
    void aMemberThatFallsOutOfAPoolIsNoStandby() {
        isByRoleAfter(0, Outcome.PASSED, Outcome.PASSED);
        assertThat(isByRoleAfter(1, Outcome.PASSED, Outcome.DECLINED)).isFalse();
    }

    @Test
    void aDeadServerProvesNoRoles() {
        assertThat(isByRoleAfter(0, Outcome.PASSED, Outcome.NO_CONNECTION)).isFalse();
    }

    @Test
    void rolesOutlastASwitchoverButNotAPoolThatHasHealed() {
        assertThat(isByRoleAfter(0, Outcome.PASSED, Outcome.DECLINED)).isTrue();
        assertThat(isByRoleAfter(100, Outcome.PASSED, Outcome.PASSED)).isTrue();
        assertThat(isByRoleAfter(131, Outcome.PASSED, Outcome.PASSED)).isFalse();
    }
}
