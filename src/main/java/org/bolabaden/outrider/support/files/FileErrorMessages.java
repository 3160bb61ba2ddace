package org.bolabaden.outrider.support.files;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;

/** Words the failures of files for the user. */
public final class FileErrorMessages {

    private FileErrorMessages() {}

    /** Explains why a file cannot be read or written, without quoting its content. */
    public static String describe(IOException failed) {
        return switch (failed) {
            case AccessDeniedException denied -> "Outrider's user has no permission for " + denied.getFile();
            case NoSuchFileException missing -> missing.getFile() + " does not exist";
            case NotDirectoryException file -> file.getFile() + " is not a directory";
            default -> String.valueOf(failed.getMessage());
        };
    }
}
