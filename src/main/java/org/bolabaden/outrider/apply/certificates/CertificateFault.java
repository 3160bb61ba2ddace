package org.bolabaden.outrider.apply.certificates;

import org.bolabaden.outrider.support.observe.PrintableText;

/**
 * A fault that leaves clients without a valid certificate, now or soon.
 *
 * @param subject the file, node or names concerned; it stays the same while the fault lasts
 * @param remedy what the operator can do
 */
public record CertificateFault(String subject, String title, String why, String remedy) {
    private static final int MAX_TEXT = 500;

    public CertificateFault {
        subject = PrintableText.line(subject, MAX_TEXT);
        title = PrintableText.line(title, MAX_TEXT);
        why = PrintableText.line(why, MAX_TEXT);
    }
}
