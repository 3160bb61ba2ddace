package org.bolabaden.outrider.core.report.api;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.ws.rs.core.EntityTag;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * The files of the status page, as they are on the class path; each is read once.
 *
 * <p>The page is needed during outages, perhaps on a phone, with the rest of the network gone. So it has no framework
 * and no build step, is under 150 kB, and loads nothing from elsewhere. Events only tell it what to fetch again, so
 * that the API stays the only source of truth.
 */
@ApplicationScoped
class StatusPageAssets {
    private static final Map<String, String> TYPES = Map.of(
            "html", "text/html;charset=UTF-8",
            "css", "text/css;charset=UTF-8",
            "js", "text/javascript;charset=UTF-8",
            "svg", "image/svg+xml;charset=UTF-8");

    private final Map<String, PageFile> read = new ConcurrentHashMap<>();

    /**
     * One file of the status page.
     *
     * @param tag the ETag, which changes with the content; it is weak because the file may be sent compressed
     */
    record PageFile(String type, EntityTag tag, String content) {
        static PageFile of(String type, String content) {
            return new PageFile(
                    type,
                    new EntityTag(
                            UUID.nameUUIDFromBytes(content.getBytes(StandardCharsets.UTF_8))
                                    .toString(),
                            true),
                    content);
        }
    }

    /**
     * Returns a file of the status page by its name.
     *
     * @param name letters, a dot and a known extension; any other name is not looked up
     * @return empty if there is no such file
     */
    Optional<PageFile> of(String name) {
        return name.matches("[a-z]+\\.(?:html|css|js|svg)")
                ? Optional.ofNullable(read.computeIfAbsent(name, StatusPageAssets::load))
                : Optional.empty();
    }

    // Returns null for a missing file, so that it is not cached: clients can ask for an unlimited number of names.
    private static @Nullable PageFile load(String name) {
        try (InputStream in = StatusPageAssets.class.getResourceAsStream("/page/" + name)) {
            if (in == null) {
                return null;
            }
            byte[] content = in.readAllBytes();
            String type = TYPES.get(name.substring(name.indexOf('.') + 1));
            return type == null ? null : PageFile.of(type, new String(content, StandardCharsets.UTF_8));
        } catch (IOException unreadable) {
            throw new UncheckedIOException("the page's " + name + " cannot be read", unreadable);
        }
    }
}
