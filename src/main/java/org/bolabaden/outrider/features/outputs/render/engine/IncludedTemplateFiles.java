package org.bolabaden.outrider.features.outputs.render.engine;

import io.quarkus.qute.TemplateLocator;
import io.quarkus.qute.Variant;
import java.io.IOException;
import java.io.Reader;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.bolabaden.outrider.core.config.settings.NodeSettings;
import org.bolabaden.outrider.features.outputs.render.text.ErrorText;

/**
 * The files that one template includes. Each may include what lies in its own directory or below it, and nothing else;
 * Qute knows them by their path from the directory of the template that includes them all.
 */
final class IncludedTemplateFiles implements TemplateLocator {
    private final String input;
    private final Path root;
    private final Set<Path> searched = new LinkedHashSet<>();

    /**
     * Creates the locator for a template, whose directory is the root. A built-in template has no directory and
     * includes nothing.
     */
    IncludedTemplateFiles(String input) {
        this.input = input;
        this.root = Path.of(input.startsWith(NodeSettings.Template.BUILTIN) ? "/" : input)
                .toAbsolutePath()
                .resolveSibling("")
                .normalize();
    }

    /** The file of the template that Qute knows by this name, as a message names it. */
    String file(String id) {
        return id.equals(input) ? input : root.resolve(id).toString();
    }

    /**
     * Finds an included file, and returns Qute's name for it.
     *
     * @param includer Qute's name of the including template
     * @param name as written there: the file's path, with or without the extension that both files have
     * @throws TemplateException when the file may not be included, or does not exist
     */
    String find(String includer, String name) throws TemplateException {
        Path from = Path.of(file(includer)).toAbsolutePath().normalize();
        Path directory = from.resolveSibling("");
        if (input.startsWith(NodeSettings.Template.BUILTIN) || !isBelow(name)) {
            throw new TemplateException("'" + name + "' cannot be included, expected a file in " + directory
                    + " or below it, without '..'");
        }
        for (String candidate : List.of(name, name + ending(from))) {
            Path file = directory.resolve(candidate).normalize();
            searched.add(file);
            if (Files.isRegularFile(file)) {
                requireInside(directory, file, name);
                return root.relativize(file).toString();
            }
        }
        throw new TemplateException(
                "'" + name + "' cannot be included: no such file, expected " + directory.resolve(name)
                        + (ending(from).isEmpty() ? "" : " or " + directory.resolve(name + ending(from))));
    }

    private static boolean isBelow(String name) {
        try {
            Path path = Path.of(name);
            return !name.isBlank()
                    && !path.isAbsolute()
                    && !List.of(name.split("/", -1)).contains("..");
        } catch (InvalidPathException noPath) {
            return false;
        }
    }

    private static String ending(Path file) {
        String name = String.valueOf(file.getFileName());
        return name.lastIndexOf('.') > 0 ? name.substring(name.lastIndexOf('.')) : "";
    }

    // A symbolic link is followed if it stays inside the directory, as those of a mounted ConfigMap do.
    private static void requireInside(Path directory, Path file, String name) throws TemplateException {
        try {
            if (!file.toRealPath().startsWith(directory.toRealPath())) {
                throw new TemplateException("'" + name + "' cannot be included: " + file
                        + " is a symlink that points outside " + directory);
            }
        } catch (IOException gone) {
            throw new TemplateException("'" + name + "' cannot be included: " + ErrorText.reason(gone));
        }
    }

    /**
     * Returns all files that were looked for so far, including missing ones. A change of any of them changes the
     * template.
     */
    Set<Path> searched() {
        return Set.copyOf(searched);
    }

    @Override
    public Optional<TemplateLocation> locate(String id) {
        try {
            // A file that is named at run time, by {#include _id=...}, has not been checked by find yet.
            String file = find(input, id);
            String source = Renderer.source(root.resolve(file).toString());
            return Optional.of(new Located(source));
        } catch (TemplateException cannot) {
            throw new io.quarkus.qute.TemplateException(cannot.getMessage());
        }
    }

    private record Located(String source) implements TemplateLocation {
        @Override
        public Reader read() {
            return new StringReader(source);
        }

        @Override
        public Optional<Variant> getVariant() {
            return Optional.empty();
        }
    }
}
