package org.bolabaden.outrider.endtoend.docker;

import java.util.regex.Pattern;

/**
 * What curl printed of a response of {@link GrownHosts}. Applications answer with JSON that names themselves and the
 * client.
 */
record GrownAnswer(String text) {
    static final String FORMAT = "\n\"status\": \"%{http_code}\", \"location\": \"%{redirect_url}\"";

    /** 0 if there was no response, as with a wrong certificate. */
    int status() {
        return Integer.parseInt("0" + field("status"));
    }

    /** Such as {@code wiki on n1}; all that was printed if no application has answered with 200. */
    String container() {
        return status() == 200 && !field("app").isEmpty() ? field("app") + " on " + field("node") : text;
    }

    /** Empty if the response lacks it. */
    String field(String name) {
        return Pattern.compile("\"" + name + "\": ?\"([^\"]*)\"")
                .matcher(text)
                .results()
                .map(found -> found.group(1))
                .reduce("", (earlier, last) -> last);
    }
}
