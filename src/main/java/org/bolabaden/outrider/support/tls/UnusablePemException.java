package org.bolabaden.outrider.support.tls;

import java.io.IOException;

/** Says what is wrong with a key or a certificate. The message is Outrider's own, and never quotes the file. */
final class UnusablePemException extends IOException {
    private static final long serialVersionUID = 1;

    UnusablePemException(String why) {
        super(why);
    }
}
