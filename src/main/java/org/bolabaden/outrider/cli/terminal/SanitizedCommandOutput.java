package org.bolabaden.outrider.cli.terminal;

import java.io.BufferedWriter;
import java.io.IOException;
import java.io.OutputStream;
import java.io.OutputStreamWriter;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.charset.StandardCharsets;

/**
 * Standard output or standard error of a command. All output passes through this class, which escapes hidden characters
 * except for Outrider's own control sequences.
 */
public final class SanitizedCommandOutput extends PrintWriter {
    private final Writer target;
    private final AnsiInjectionGuard ansi;

    public SanitizedCommandOutput(OutputStream stream, AnsiInjectionGuard ansi) {
        this(new BufferedWriter(new OutputStreamWriter(stream, StandardCharsets.UTF_8)), ansi);
    }

    private SanitizedCommandOutput(Writer target, AnsiInjectionGuard ansi) {
        super(new Printable(target, ansi), true);
        this.target = target;
        this.ansi = ansi;
    }

    AnsiInjectionGuard ansi() {
        return ansi;
    }

    /** Writes a file's content without escaping. Use it only when the output is not a terminal. */
    void exactly(String content) {
        flush();
        try {
            target.write(content);
        } catch (IOException closed) {
            throw new UncheckedIOException(closed);
        }
    }

    /** Escapes hidden characters. No buffer precedes this writer, so a control sequence never arrives in two pieces. */
    private static final class Printable extends Writer {
        private final Writer target;
        private final AnsiInjectionGuard ansi;

        Printable(Writer target, AnsiInjectionGuard ansi) {
            this.target = target;
            this.ansi = ansi;
        }

        @Override
        public void write(char[] text, int offset, int length) throws IOException {
            target.write(ansi.written(new String(text, offset, length)));
        }

        @Override
        public void write(String text, int offset, int length) throws IOException {
            target.write(ansi.written(text.substring(offset, offset + length)));
        }

        @Override
        public void flush() throws IOException {
            target.flush();
        }

        @Override
        public void close() throws IOException {
            target.close();
        }
    }
}
