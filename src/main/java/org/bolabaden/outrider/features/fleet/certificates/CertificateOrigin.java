package org.bolabaden.outrider.features.fleet.certificates;

import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.support.observe.LowerCaseEnum;

/** The node at which a certificate entered the fleet, and how it did. */
public record CertificateOrigin(NodeName node, Method method) {
    /** How a certificate enters the fleet. */
    public enum Method implements LowerCaseEnum {
        /** The node ordered the certificate from the CA. */
        ORDERED,
        /** The node found the certificate in {@code certificates.import_dir}. */
        IMPORTED
    }

    public static CertificateOrigin orderedBy(NodeName node) {
        return new CertificateOrigin(node, Method.ORDERED);
    }

    public static CertificateOrigin importedBy(NodeName node) {
        return new CertificateOrigin(node, Method.IMPORTED);
    }

    @Override
    public String toString() {
        return method.word() + " by " + node;
    }
}
