package org.bolabaden.outrider.apply.certificates;

import org.bolabaden.outrider.config.registry.NodeName;
import org.bolabaden.outrider.support.observe.Worded;

/** The node at which a certificate entered the fleet, and how it did. */
public record CertificateOrigin(NodeName node, Way way) {
    /** How a certificate enters the fleet. */
    public enum Way implements Worded {
        /** The node ordered the certificate from the ACME authority. */
        ORDERED,
        /** The node found the certificate in {@code certificates.import_dir}. */
        IMPORTED
    }

    public static CertificateOrigin orderedBy(NodeName node) {
        return new CertificateOrigin(node, Way.ORDERED);
    }

    public static CertificateOrigin importedBy(NodeName node) {
        return new CertificateOrigin(node, Way.IMPORTED);
    }

    @Override
    public String toString() {
        return way.word() + " by " + node;
    }
}
