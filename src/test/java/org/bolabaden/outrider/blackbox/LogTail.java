package org.bolabaden.outrider.blackbox;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.FileInputStream;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Path;

/** Reads what is appended to a log. It keeps the file open, so a log that is deleted loses no line. */
final class LogTail implements AutoCloseable {
    private InputStream in = InputStream.nullInputStream();
    private String unfinished = "";

    LogTail(Path log, long from) {
        try {
            in = new FileInputStream(log.toFile());
            in.skipNBytes(from);
        } catch (FileNotFoundException deleted) {
            // A container can be removed between the listing of its log and this call.
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    /** Returns the whole lines since the last call. */
    String newLines() {
        try {
            String text = unfinished + new String(in.readAllBytes(), UTF_8);
            int end = text.lastIndexOf('\n') + 1;
            unfinished = text.substring(end);
            return text.substring(0, end);
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    @Override
    public void close() {
        try {
            in.close();
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }
}
