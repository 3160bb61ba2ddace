package org.bolabaden.outrider.apply.certificates;

import org.bolabaden.outrider.support.observe.PrintableText;

/**
 * A fault that leaves clients without a valid certificate, now or soon.
 *
 * @param subject the file, node or names concerned; it stays the same while the fault lasts
 * @param next what the operator can do
 */
public record CertificateFault(String subject, String title, String why, String next) {
    private static final int LONGEST = 500;

    public CertificateFault {
        subject = PrintableText.line(subject, LONGEST);
        title = PrintableText.line(title, LONGEST);
        why = PrintableText.line(why, LONGEST);
    }
}
