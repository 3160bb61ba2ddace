package org.bolabaden.outrider.blackbox;

import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;

/** The same file and the same answers on the lines of HAProxy that the installer does not pin. */
@Tag("long")
class SitesOnOtherHaproxiesIT extends SitesIT {
    static Stream<String> edges() {
        return Stream.of("V2_6", "V3_4");
    }
}
