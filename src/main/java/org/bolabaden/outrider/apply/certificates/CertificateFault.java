package org.bolabaden.outrider.apply.certificates;

import org.bolabaden.outrider.support.observe.PrintableText;

/**
 * A fault that leaves clients without a valid certificate, now or soon.
 *
 * @param subject the file, node or names concerned; it stays the same while the fault lasts
 * @param next what the operator can do
 */
public record CertificateFault(String subject, String title, String why, String next) {
    private static final int MAX = 500;

    public CertificateFault {
        subject = PrintableText.line(subject, MAX);
        title = PrintableText.line(title, MAX);
        why = PrintableText.line(why, MAX);
    }
}
