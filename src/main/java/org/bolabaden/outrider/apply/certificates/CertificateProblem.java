package org.bolabaden.outrider.apply.certificates;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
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

    /** Explains why a file cannot be read or written, without quoting its content. */
    static String words(IOException failed) {
        return switch (failed) {
            case AccessDeniedException denied -> "Outrider's user has no permission for " + denied.getFile();
            case NoSuchFileException missing -> missing.getFile() + " does not exist";
            case NotDirectoryException file -> file.getFile() + " is not a directory";
            default -> String.valueOf(failed.getMessage());
        };
    }
}
