package org.bolabaden.outrider.endtoend.rig;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.ProtocolException;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A request or a response of HTTP/1.1, as it is on the wire: no library tidies its path or its headers.
 *
 * @param headers by names in lower case; a repeated header's values are joined by a comma
 */
public record HttpMessage(String firstLine, Map<String, String> headers, String body) {
    private static final Pattern RAW_BYTE = Pattern.compile("\\\\x([0-9A-F]{2})");

    /** A response with that status. */
    public static HttpMessage answer(int status, Map<String, String> headers, String body) {
        return new HttpMessage("HTTP/1.1 " + status + " Answer", headers, body);
    }

    /** The header's value, or an empty text. */
    public String header(String name) {
        return headers.getOrDefault(name.toLowerCase(Locale.ROOT), "");
    }

    /** A request's method. */
    public String method() {
        return firstLine.split(" ", 3)[0];
    }

    /** A request's path with its query. */
    public String path() {
        return firstLine.split(" ", 3)[1];
    }

    /** Writes it in UTF-8. In the first line and the headers, a text such as {@code \xFC} goes out as that one byte. */
    public void writeTo(OutputStream out) throws IOException {
        StringBuilder text = new StringBuilder(firstLine).append("\r\n");
        headers.forEach((name, value) -> text.append(name + ": " + value + "\r\n"));
        if (!body.isEmpty() || !firstLine.startsWith("GET ")) {
            text.append("Content-Length: " + body.getBytes(UTF_8).length + "\r\n");
        }
        String head = RAW_BYTE.matcher(byteByByte(text + "\r\n"))
                .replaceAll(raw -> Matcher.quoteReplacement(Character.toString(Integer.parseInt(raw.group(1), 16))));
        out.write((head + byteByByte(body)).getBytes(ISO_8859_1));
        out.flush();
    }

    private static String byteByByte(String text) {
        return new String(text.getBytes(UTF_8), ISO_8859_1);
    }

    /** Reads one message. With {@code headOnly} it has no body, whatever its headers say. */
    public static HttpMessage readFrom(InputStream in, boolean headOnly) throws IOException {
        String first = line(in);
        Map<String, String> headers = new TreeMap<>();
        for (String line = line(in); !line.isEmpty(); line = line(in)) {
            int colon = line.indexOf(':');
            if (colon < 0) {
                throw new ProtocolException("not a header: " + line);
            }
            String name = line.substring(0, colon).toLowerCase(Locale.ROOT);
            headers.merge(name, line.substring(colon + 1).strip(), (one, other) -> one + ", " + other);
        }
        return new HttpMessage(first, headers, headOnly ? "" : new String(body(in, first, headers), UTF_8));
    }

    private static byte[] body(InputStream in, String first, Map<String, String> headers) throws IOException {
        if (headers.containsKey("transfer-encoding")) {
            return chunks(in);
        }
        if (headers.containsKey("content-length")) {
            return in.readNBytes(Integer.parseInt(headers.get("content-length")));
        }
        boolean endsWithConnection = first.startsWith("HTTP/") && "close".equals(headers.get("connection"));
        return endsWithConnection ? in.readAllBytes() : new byte[0];
    }

    private static byte[] chunks(InputStream in) throws IOException {
        ByteArrayOutputStream all = new ByteArrayOutputStream();
        int size;
        do {
            size = Integer.parseInt(line(in), 16);
            all.write(in.readNBytes(size));
            line(in);
        } while (size > 0);
        return all.toByteArray();
    }

    private static String line(InputStream in) throws IOException {
        ByteArrayOutputStream line = new ByteArrayOutputStream(64);
        for (int next = in.read(); next != '\n'; next = in.read()) {
            if (next < 0) {
                throw new EOFException("the connection was closed");
            }
            line.write(next);
        }
        return line.toString(ISO_8859_1).stripTrailing();
    }
}
