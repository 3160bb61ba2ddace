package org.bolabaden.outrider.api;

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
 * <p>The page is needed when things are wrong, perhaps on a phone, with the rest of the network gone. So it has no
 * framework and no build step, is some 75 kB, and loads nothing from elsewhere. Events only tell it what to fetch
 * again, so that the API stays the one truth.
 */
@ApplicationScoped
class PageFiles {
    private static final Map<String, String> TYPES = Map.of(
            "html", "text/html;charset=UTF-8",
            "css", "text/css;charset=UTF-8",
            "js", "text/javascript;charset=UTF-8",
            "svg", "image/svg+xml;charset=UTF-8");

    private final Map<String, PageFile> read = new ConcurrentHashMap<>();

    /**
     * One of them.
     *
     * @param tag changes with its content; weak, since it may be sent compressed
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
     * The file of that name.
     *
     * @param name letters, a full stop and one of the known endings; nothing else is looked for
     * @return empty: there is none
     */
    Optional<PageFile> of(String name) {
        return name.matches("[a-z]+\\.(?:html|css|js|svg)")
                ? Optional.ofNullable(read.computeIfAbsent(name, PageFiles::load))
                : Optional.empty();
    }

    // Without an entry for what is not there: the names that can be asked for have no end.
    private static @Nullable PageFile load(String name) {
        try (InputStream in = PageFiles.class.getResourceAsStream("/page/" + name)) {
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
