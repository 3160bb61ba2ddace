package org.bolabaden.outrider.apply.certificates;

import org.bolabaden.outrider.support.observe.PrintableText;

/**
 * A problem that leaves clients without a valid certificate, now or soon.
 *
 * @param subject the file, node or names concerned; it stays the same while the problem lasts
 * @param next what the operator can do
 */
public record CertificateProblem(String subject, String title, String why, String next) {
    private static final int LONGEST = 500;

    public CertificateProblem {
        subject = PrintableText.line(subject, LONGEST);
        title = PrintableText.line(title, LONGEST);
        why = PrintableText.line(why, LONGEST);
    }
}
