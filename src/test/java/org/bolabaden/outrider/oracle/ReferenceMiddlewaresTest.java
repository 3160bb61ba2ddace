package org.bolabaden.outrider.oracle;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The oracle's middlewares come from the Traefik that it runs. */
@Tag("slow")
class ReferenceMiddlewaresTest {
    @Test
    void theProgramTellsItsKindsOfMiddlewaresWithTheirKeysAndTypes() {
        List<ReferenceKey> kinds = ReferenceKey.middlewares("3.6");

        assertThat(kinds).extracting(ReferenceKey::name).contains("addPrefix", "forwardAuth", "grpcWeb", "plugin");
        assertThat(kinds)
                .filteredOn(kind -> kind.name().equals("ipAllowList"))
                .flatExtracting(ReferenceKey::keys)
                .extracting(key -> key.name() + " " + key.type())
                .containsExactly("sourceRange LIST", "ipStrategy SECTION", "rejectStatusCode NUMBER");
    }
}
