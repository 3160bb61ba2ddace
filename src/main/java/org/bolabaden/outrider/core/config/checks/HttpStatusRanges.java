package org.bolabaden.outrider.core.config.checks;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A set of HTTP status codes, written as codes and ranges: {@code 200-399}, {@code 200,204,301-308}, {@code 2xx}.
 *
 * @param ranges inclusive, each within 100 to 599; at least one
 */
public record HttpStatusRanges(List<Range> ranges) {
    private static final Pattern CLASS = Pattern.compile("\\s*([1-5])[xX]{2}\\s*");
    private static final Pattern PART = Pattern.compile("\\s*([0-9]{3})\\s*(?:-\\s*([0-9]{3})\\s*)?");

    /** The status codes that pass if the registry sets none, which are also the default of HAProxy and Traefik. */
    public static final HttpStatusRanges DEFAULT = new HttpStatusRanges(List.of(new Range(200, 399)));

    /**
     * The codes that pass when no request is configured either: any response that is not a server error. At "/" many
     * applications have no page (404) or a login (401, 403).
     */
    public static final HttpStatusRanges ANY_RESPONSE = new HttpStatusRanges(List.of(new Range(200, 499)));

    /** One inclusive range of codes. */
    public record Range(int from, int to) {
        public Range {
            if (from < 100 || to > 599 || from > to) {
                throw new IllegalArgumentException("not a range of status codes: " + from + "-" + to + " (100 to 599)");
            }
        }
    }

    public HttpStatusRanges {
        ranges = List.copyOf(ranges);
        if (ranges.isEmpty()) {
            throw new IllegalArgumentException("no status code given");
        }
    }

    /**
     * Parses status codes as services.yaml writes them.
     *
     * @throws IllegalArgumentException when a part is neither a code nor a range
     */
    public static HttpStatusRanges parse(String text) {
        List<Range> ranges = new ArrayList<>();
        for (String part : text.split(",", -1)) {
            Matcher hundred = CLASS.matcher(part);
            if (hundred.matches()) {
                int from = Integer.parseInt(hundred.group(1)) * 100;
                ranges.add(new Range(from, from + 99));
                continue;
            }
            Matcher matcher = PART.matcher(part);
            if (!matcher.matches()) {
                throw new IllegalArgumentException(
                        "not a list of status codes: '" + text + "' (for example 200-399 or 200,204)");
            }
            int from = Integer.parseInt(matcher.group(1));
            int to = matcher.group(2) == null ? from : Integer.parseInt(matcher.group(2));
            ranges.add(new Range(from, to));
        }
        return new HttpStatusRanges(ranges);
    }

    /** Whether the code is in one of the ranges. */
    public boolean contains(int status) {
        for (Range range : ranges) {
            if (status >= range.from() && status <= range.to()) {
                return true;
            }
        }
        return false;
    }

    @Override
    public String toString() {
        StringBuilder text = new StringBuilder();
        for (Range range : ranges) {
            text.append(text.isEmpty() ? "" : ",").append(range.from());
            if (range.to() != range.from()) {
                text.append('-').append(range.to());
            }
        }
        return text.toString();
    }
}
