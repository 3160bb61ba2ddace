package org.bolabaden.outrider.features.certificates.order.acme;

import java.net.URI;
import java.security.KeyPair;
import org.bolabaden.outrider.features.fleet.certificates.CertificateNames;

/**
 * What it takes to go on with an order later, even after a restart.
 *
 * @param key the key of the certificate that was ordered
 */
public record OrderHandle(CertificateNames names, URI url, KeyPair key) {
    @Override
    public String toString() {
        return "the order of " + names;
    }
}
