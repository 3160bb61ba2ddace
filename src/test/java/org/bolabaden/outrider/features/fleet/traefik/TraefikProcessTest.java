package org.bolabaden.outrider.features.fleet.traefik;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class TraefikProcessTest {
    /** The template delays Traefik's first reading of its directory, as a busy machine does. */
    @Test
    void aFileThatIsWrittenRightAfterTheStartIsNotLost() {
        try (TraefikProcess traefik = TraefikProcess.traefik()
                .oftenChanged()
                .file("sites.yaml", "{{ range until 2000 }}{{ range until 2000 }}{{ end }}{{ end }}")
                .start()) {
            traefik.write("sites.yaml", "http: {routers: {shop: {rule: 'Host(`shop.test`)', service: noop@internal}}}");

            traefik.awaitRouter("shop");

            assertThat(traefik.logged("debug"))
                    .filteredOn(line -> line.contains("Configuration received") && line.contains("\"file\""))
                    .first()
                    .asString()
                    .as("the first reading came before the change")
                    .doesNotContain("shop.test");
        }
    }
}
