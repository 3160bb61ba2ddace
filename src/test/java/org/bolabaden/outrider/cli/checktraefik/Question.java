package org.bolabaden.outrider.cli.checktraefik;

import java.io.IOException;
import java.util.Set;

/** What a visitor asks. */
interface Question {
    /** Asks once; the answer in a line. */
    String ask(Loopback network) throws IOException;

    /** Each of them is answered in turns. */
    default Visitor gets(String... answers) {
        return new Visitor(this, Set.of(answers), false);
    }

    /** One of them is answered, and it is always the same. */
    default Visitor keeps(String... answers) {
        return new Visitor(this, Set.of(answers), true);
    }
}
