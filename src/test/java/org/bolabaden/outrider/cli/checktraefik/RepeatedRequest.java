package org.bolabaden.outrider.cli.checktraefik;

import java.io.IOException;
import java.util.Set;

/** What a client asks. */
interface RepeatedRequest {
    /** Asks once; the response in a line. */
    String ask(Loopback network) throws IOException;

    /** Each of them is answered in turns. */
    default RepeatingClient gets(String... responses) {
        return new RepeatingClient(this, Set.of(responses), false);
    }

    /** One of them is answered, and it is always the same. */
    default RepeatingClient keeps(String... responses) {
        return new RepeatingClient(this, Set.of(responses), true);
    }
}
