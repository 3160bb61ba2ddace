package org.bolabaden.outrider.support.observe;

import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;

/**
 * Streams series in Prometheus' text format 0.0.4 through one buffer, however many there are. 20,000 backends give
 * 126,000 lines. Built at once they took 13.5 MB, and the full garbage collection that followed delayed checks.
 */
public final class PrometheusTextWriter implements MetricsWriter {
    private static final int BUFFER = 16_384;
    private static final int ASCII = 0x80;

    private final OutputStream out;
    private final byte[] buffer = new byte[BUFFER];
    private int used;
    private String family = "";
    private boolean labelled;

    /** Creates a writer. Its output reaches the stream at the latest on {@link #flush()}. */
    public PrometheusTextWriter(OutputStream out) {
        this.out = out;
    }

    @Override
    public void family(String name, MetricType type, String help) {
        family = name;
        text("# HELP ").text(name).text(" ").text(help).text("\n");
        text("# TYPE ").text(name).text(" ").text(type.word()).text("\n");
    }

    @Override
    public MetricsWriter sample() {
        return sample("");
    }

    @Override
    public MetricsWriter sample(String ending) {
        labelled = false;
        return text(family).text(ending);
    }

    @Override
    public MetricsWriter labels(PrometheusLabelSet shared) {
        text(labelled ? "," : "{");
        labelled = true;
        return octets(shared.text());
    }

    @Override
    public MetricsWriter label(String name, String value) {
        StringBuilder escaped = new StringBuilder(value.length());
        PrometheusLabelSet.escape(value, escaped);
        text(labelled ? "," : "{").text(name).text("=\"").text(escaped.toString());
        labelled = true;
        return text("\"");
    }

    @Override
    public void is(long value) {
        end();
        if (value >= 0 && value <= 9) {
            octet((byte) ('0' + value));
        } else {
            text(Long.toString(value));
        }
        text(".0\n");
    }

    @Override
    public void is(double value) {
        end();
        text(Double.toString(value));
        octet((byte) '\n');
    }

    /**
     * Writes the rest of the buffer to the stream.
     *
     * @throws UncheckedIOException when the reader has gone
     */
    public void flush() {
        try {
            out.write(buffer, 0, used);
        } catch (IOException gone) {
            throw new UncheckedIOException(gone);
        }
        used = 0;
    }

    private void end() {
        text(labelled ? "} " : " ");
    }

    /** Copies ASCII text straight into the buffer. Other text, or text that does not fit, takes the slower path. */
    private PrometheusTextWriter text(String content) {
        int length = content.length();
        if (length > BUFFER - used) {
            return octets(content.getBytes(StandardCharsets.UTF_8));
        }
        for (int i = 0; i < length; i++) {
            char next = content.charAt(i);
            if (next >= ASCII) {
                return octets(content.getBytes(StandardCharsets.UTF_8));
            }
            buffer[used + i] = (byte) next;
        }
        used += length;
        return this;
    }

    private PrometheusTextWriter octets(byte[] octets) {
        int from = 0;
        while (octets.length - from > BUFFER - used) {
            int part = BUFFER - used;
            System.arraycopy(octets, from, buffer, used, part);
            used = BUFFER;
            from += part;
            flush();
        }
        System.arraycopy(octets, from, buffer, used, octets.length - from);
        used += octets.length - from;
        return this;
    }

    private void octet(byte octet) {
        if (used == BUFFER) {
            flush();
        }
        buffer[used++] = octet;
    }
}
