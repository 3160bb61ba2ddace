package org.bolabaden.outrider.features.outputs.proxyfiles;

/**
 * A certificate with its private key, as the proxies get it.
 *
 * @param fileName its name in HAProxy's directory
 * @param comment a line that tells its origin
 */
public record ProxyCertificate(String fileName, String comment, String chainPem, String keyPem) {

    /** Describes the certificate without its key. */
    @Override
    public String toString() {
        return fileName;
    }
}
