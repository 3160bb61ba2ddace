package org.bolabaden.outrider.features.outputs.render.model;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.HostPathRoute;
import org.bolabaden.outrider.core.config.values.HostPattern;
import org.junit.jupiter.api.Test;

/** The index misses no overlap, and leaves other domains out. */
class HostPathRouteIndexTest {

    private static final List<HostPattern> HOSTS = Stream.of(
                    "*",
                    "example.org",
                    "*.example.org",
                    "a.example.org",
                    "a*.example.org",
                    "*.a.example.org",
                    "b.*.example.org",
                    "*.*.org",
                    "a.example.*",
                    "*.example.net",
                    "a.example.net")
            .map(HostPattern::new)
            .toList();

    private static List<HostPattern> near(HostPattern host) {
        HostPathRouteIndex index = new HostPathRouteIndex();
        HOSTS.forEach(one -> index.add(new HostPathRoute(null, one, "")));
        return index.near(host).stream().map(HostPathRoute::host).toList();
    }

    @Test
    void itFindsEachOverlappingHostOnceAndInOrder() {
        assertThat(HOSTS)
                .allSatisfy(host -> assertThat(near(host))
                        .filteredOn(host::overlaps)
                        .isEqualTo(HOSTS.stream().filter(host::overlaps).toList()));
    }

    @Test
    void itLeavesOutTheHostsOfOtherDomains() {
        assertThat(near(new HostPattern("*.example.net")))
                .extracting(HostPattern::text)
                .containsExactly("*", "a.example.*", "*.example.net", "a.example.net");
    }
}
