package org.bolabaden.outrider.features.outputs.render.model;

import io.quarkus.runtime.annotations.RegisterForReflection;
import java.net.URI;
import org.bolabaden.outrider.core.config.checks.HttpStatusRanges;

/**
 * How backends are checked.
 *
 * @param type {@code http} or {@code tcp}; the HTTP fields are empty for {@code tcp}
 * @param method the HTTP method
 * @param path the request target: free text, quote it
 * @param host the {@code Host} header
 * @param status the status codes that pass, as written: {@code 200-399,404}
 * @param body text that the body must contain: free text, quote it
 * @param usual true if codes outside 200 to 399 pass, but no backend is known to answer with one
 * @param intervalMillis from the start of one check to the start of the next
 * @param timeoutMillis for the whole check
 * @param busy true while a backend is alive but too busy to answer in time, so that a proxy's own check should wait
 *     longer
 */
@RegisterForReflection
public record CheckModel(
        String type,
        String method,
        String path,
        String host,
        String status,
        String body,
        boolean usual,
        long intervalMillis,
        long timeoutMillis,
        boolean busy)
        implements DocumentedTemplateType {

    /**
     * Whether Traefik can make this check itself with the same verdict as Outrider. That needs an HTTP check, a path
     * that Traefik does not alter, and status codes that it can tell apart.
     */
    public boolean suitsTraefik() {
        return type.equals("http") && isKeptByUrls(path) && (!onlyStatus().isEmpty() || usual || areUsual(status));
    }

    /** The only status code that passes the check; empty if several do. */
    public String onlyStatus() {
        return status.length() == 3 ? status : "";
    }

    // Returns whether Traefik would request a check's path unchanged. It resolves the path like a link: //host is
    // another host, ".." goes up, and characters that are invalid in a URL are encoded.
    private static boolean isKeptByUrls(String path) {
        try {
            URI at = URI.create("http://h");
            return path.indexOf('#') < 0
                    && at.resolve(path).normalize().toString().equals(at + path);
        } catch (IllegalArgumentException noUrl) {
            return false;
        }
    }

    // Unless its check names a status code, Traefik takes 200 to 399 for healthy.
    private static boolean areUsual(String status) {
        return HttpStatusRanges.parse(status).ranges().stream()
                .allMatch(range -> range.from() >= 200 && range.to() <= 399);
    }
}
