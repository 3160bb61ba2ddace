package org.bolabaden.outrider.features.fleet.traefik;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import org.bolabaden.outrider.support.names.Endpoint;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What a real Traefik's API shows of the passthrough routers that it has loaded. */
@Tag("slow")
class PassthroughRoutersTest {

    @Test
    void onlyALoadedRouterToAnotherNodeCountsAsPassingOn() throws IOException {
        try (TraefikProcess traefik = TraefikProcess.traefik().oftenChanged().start()) {
            TraefikApi api = TraefikApi.at(URI.create(traefik.apiUrl()));
            assertThat(PassthroughRouters.passesOn(api)).isFalse();

            load(traefik, api, 1, Optional.of(new Endpoint("127.0.0.2", 443)));
            assertThat(PassthroughRouters.passesOn(api)).isTrue();

            load(traefik, api, 2, Optional.empty());
            assertThat(PassthroughRouters.passesOn(api)).isFalse();
        }
    }

    private static void load(TraefikProcess traefik, TraefikApi api, long version, Optional<Endpoint> owner) {
        PassthroughRouters.Tcp router = new PassthroughRouters.Tcp("store", "HostSNI(`store.test`)", 1, "web", owner);
        PassthroughRouters routers = new PassthroughRouters(List.of(router), List.of(), Map.of(), version, false);
        traefik.write(routers.file().fileName(), routers.text());
        await().until(() -> PassthroughRouters.loadedVersion(api), OptionalLong.of(version)::equals);
    }
}
