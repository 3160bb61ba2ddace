package org.bolabaden.outrider.cli.checktraefik;

import java.io.IOException;
import java.util.Set;

/** What a client asks. */
interface Question {
    /** Asks once; the response in a line. */
    String ask(Loopback network) throws IOException;

    /** Each of them is answered in turns. */
    default Visitor gets(String... responses) {
        return new Visitor(this, Set.of(responses), false);
    }

    /** One of them is answered, and it is always the same. */
    default Visitor keeps(String... responses) {
        return new Visitor(this, Set.of(responses), true);
    }
}
