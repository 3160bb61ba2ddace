package org.bolabaden.outrider.features.fleet.certificates;

/** Says why a certificate cannot be served. The message is Outrider's own, and never quotes a key. */
public final class UnusableCertificateException extends Exception {
    private static final long serialVersionUID = 1;

    public UnusableCertificateException(String why) {
        super(why);
    }
}
