package org.bolabaden.outrider.core.config.load.common;

import java.net.URI;
import java.util.Optional;
import org.bolabaden.outrider.core.config.yaml.ScalarSchema;

/** The schemas of URLs that may have a path. */
public final class UrlSchemas {
    public static final int MAX_LENGTH = 2048;

    private UrlSchemas() {}

    /** Returns the schema of an HTTP or HTTPS URL, which may have a path and a query but no credentials. */
    public static ScalarSchema<URI> of(String noun) {
        return ScalarSchema.text(
                "a URL of " + noun,
                "http:// or https:// with a host and optionally a port and a path, without user and fragment",
                text -> parse(text).filter(url -> "http".equals(url.getScheme()) || "https".equals(url.getScheme())),
                schema -> schema.put("pattern", "^https?://[^/?#@\\s]+([/?][^#\\s]*)?$")
                        .put("maxLength", MAX_LENGTH));
    }

    /** Parses a URL of any scheme that has a host, and neither credentials nor a fragment. */
    public static Optional<URI> parse(String text) {
        URI url = URI.create(text);
        boolean fits = text.length() <= MAX_LENGTH
                && url.getHost() != null
                && url.getRawUserInfo() == null
                && url.getRawFragment() == null
                && url.getPort() <= 65_535;
        return fits ? Optional.of(url) : Optional.empty();
    }
}
