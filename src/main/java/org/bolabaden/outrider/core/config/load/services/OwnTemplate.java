package org.bolabaden.outrider.core.config.load.services;

import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.Service;
import org.bolabaden.outrider.core.config.settings.NodeSettings.Template;
import org.bolabaden.outrider.core.config.settings.ProxyKind;

/**
 * A template that is neither built in nor a copy of such a one. Its text shows which access control it writes.
 *
 * @param text with that of the files that it includes
 */
public record OwnTemplate(Template template, String text) {
    private static final Pattern SITES = Pattern.compile("\\{#(?:for \\w+ in|each) http\\b");
    private static final Pattern INCLUDE = Pattern.compile("\\{#include\\s+([^\\s}$]+?)(?:\\s|/?})");
    private static final int MAX_FILES = 200;

    /** Reads the template, unless it is built in or a copy. */
    public static Optional<OwnTemplate> read(Template template) {
        return template.isBuiltinOrCopy()
                ? Optional.empty()
                : Optional.of(new OwnTemplate(template, withIncluded(Path.of(template.input()), new HashSet<>())));
    }

    private static String withIncluded(Path file, Set<Path> seen) {
        if (seen.size() >= MAX_FILES || !seen.add(file.normalize())) {
            return "";
        }
        String text = BuiltInTemplateCopyDetector.text(file).orElse("");
        return INCLUDE.matcher(text)
                .results()
                .flatMap(include -> candidates(file, include.group(1)))
                .map(included -> withIncluded(included, seen))
                .collect(Collectors.joining("\n", text + "\n", ""));
    }

    /** An include may leave out the extension that both files have. */
    private static Stream<Path> candidates(Path includer, String name) {
        String extension = String.valueOf(includer.getFileName()).replaceFirst(".*?(\\.[^.]*)?$", "$1");
        try {
            return Stream.of(includer.resolveSibling(name), includer.resolveSibling(name + extension));
        } catch (InvalidPathException reportedByTheRenderer) {
            return Stream.empty();
        }
    }

    /** Returns true if the template goes through the HTTP services. */
    public boolean listsSites() {
        return SITES.matcher(text).find();
    }

    /** Returns true if a proxy would serve the site without the access control that services.yaml gives it. */
    public boolean wouldOpen(Service service) {
        boolean restricted = service.site().isProtected();
        return service.isListedSite()
                && switch (ProxyKind.of(template)) {
                    case HAPROXY -> service.needsTraefik() || (restricted && !text.contains("haproxy.rules"));
                    case TRAEFIK ->
                        (service.needsTraefik()
                                        && !text.contains("routers.middlewares")
                                        && !text.contains("routers.own"))
                                || (restricted && !text.contains("traefik.middlewares"));
                    case OTHER -> false;
                };
    }
}
