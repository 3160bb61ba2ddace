package org.bolabaden.outrider.core.report.overview;

/**
 * A reason for failed checks that lies in how this node reaches a host. The containers there may be perfectly healthy.
 */
public enum NonBackendCheckFailure {
    UNTRUSTED_CERTIFICATE(
            "the certificate of %s is not trusted here",
            "Use a certificate from a public CA, or name its CA: discovery.ca_file in watcher.yaml"
                    + " for a node's Traefik, 'ca' in services.yaml for a backend listed there."),
    OUTDATED_CERTIFICATE(
            "the certificate of %s is out of date",
            "Renew it. If its validity dates are right, correct" + " this node's clock."),
    FUTURE_CERTIFICATE(
            "the certificate of %s is not valid yet by this node's clock",
            "Correct this node's clock, which may be behind. If it is right, check the clock of the certificate's issuer."),
    OTHER_NAME_IN_CERTIFICATE(
            "the certificate of %s is for another name", "Give it a certificate that covers the requested name."),
    UNREADABLE_FILE(
            "checks of %s need a file that Outrider cannot read",
            "Let Outrider's user on this node read the certificate, key or password file that the check names."),
    UNRESOLVED_NAME(
            "the name of %s does not resolve here",
            "Look at this node's DNS, or give that node an address under 'nodes:' in services.yaml."),
    SLOW_TRAEFIK(
            "Traefik on %s is slow",
            "Give it more CPU ('docker stats' there shows its use), or certificates with ECDSA keys, which cost far less than RSA."),
    STALLED_TRAEFIK(
            "Traefik on %s is slow or hangs",
            "Run 'docker stats' on that node. If Traefik is at its CPU limit, give it more. Otherwise restart it.");

    private final String title;
    private final String remedy;

    NonBackendCheckFailure(String title, String remedy) {
        this.title = title;
        this.remedy = remedy;
    }

    String title(String node) {
        return title.replace("%s", node);
    }

    /** Returns true if the certificate that the host shows is to blame. */
    public boolean isOfCertificate() {
        return this == UNTRUSTED_CERTIFICATE
                || this == OUTDATED_CERTIFICATE
                || this == FUTURE_CERTIFICATE
                || this == OTHER_NAME_IN_CERTIFICATE;
    }

    String remedy() {
        return remedy;
    }
}
