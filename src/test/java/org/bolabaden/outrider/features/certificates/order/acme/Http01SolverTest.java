package org.bolabaden.outrider.features.certificates.order.acme;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import java.util.List;
import org.bolabaden.outrider.features.fleet.traefik.AcmeChallengeReachability;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class Http01SolverTest {
    @ParameterizedTest
    @CsvSource(textBlock = """
            NONE,     401, true,  false
            POSSIBLE, 200, false, false
            POSSIBLE, 0,   false, false
            POSSIBLE, 403, false, true
            POSSIBLE, 200, true,  true
            CERTAIN,  200, false, true
            """)
    void port80IsTakenOnlyWhereTheAuthorityIsLikelyToBeStopped(
            AcmeChallengeReachability.Barrier barrier, int status, boolean refused, boolean taken) {
        InetAddress node = InetAddress.getLoopbackAddress();
        Http01SelfTestResult test = new Http01SelfTestResult(
                "shop.example.org",
                List.of(node),
                status == 200 ? List.of() : List.of(new Http01TokenFetcher.Miss(node, status, false)));

        assertThat(Http01Solver.needsPort(barrier, test, refused)).isEqualTo(taken);
    }
}
