package org.bolabaden.outrider.watch;

import org.bolabaden.outrider.probe.FailureReason;

/** What the signs say of a name whose check is due. */
sealed interface Advice {
    Advice WELL = new Well();
    Advice GONE = new Gone();
    Advice ASK = new Ask();

    /** Nothing speaks against the container. */
    record Well() implements Advice {}

    /** Its owner has it no longer. */
    record Gone() implements Advice {}

    /** Only a request can tell. */
    record Ask() implements Advice {}

    /** It is dead, and a request would be slow to show that, or would get a login's answer. */
    record Dead(FailureReason why) implements Advice {}
}
