package org.bolabaden.outrider.features.outputs.render.engine;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;
import org.bolabaden.outrider.core.config.settings.NodeSettings;
import org.bolabaden.outrider.features.outputs.render.model.TemplateModel;
import org.bolabaden.outrider.features.outputs.render.text.ErrorText;
import org.bolabaden.outrider.support.files.FileContent;
import org.bolabaden.outrider.support.files.UnicodeText;
import org.bolabaden.outrider.support.observe.ConfigExcerptRedactor;

/**
 * Renders the built-in templates and the user's own, which are read anew each time.
 *
 * <p>Qute runs in strict mode: a name that does not exist is an error with its line and column, never an empty text.
 * Nothing is escaped by itself; {@code {text.haproxy}} and {@code {text.yaml}} quote. A template that exceeds its time
 * or size is an error too.
 *
 * <p>Qute is used without Quarkus' extension, so that commands render without starting Quarkus, and templates come from
 * the disk in the native executable too.
 */
public final class Renderer {
    // A template's source may be as long as a rendered text. It is limited because the path may name a device.
    private static final int MAX_SOURCE = 16 << 20;
    // A parsed tag takes up to a kilobyte.
    private static final int MAX_TAGS = 50_000;
    private static final String FOR_TRAEFIK = NodeSettings.Template.BUILTIN + "traefik-http";

    private final RenderLimits limits;
    private final Map<String, Set<Path>> included = new ConcurrentHashMap<>();

    /** Creates a renderer with the limits that docs/reference/templates.md names. */
    public Renderer() {
        this(RenderLimits.DEFAULT);
    }

    public Renderer(RenderLimits limits) {
        this.limits = limits;
    }

    /**
     * Renders a template with the model.
     *
     * @param input a file, or {@code builtin:…}
     * @throws TemplateException when the template cannot be read, parsed or filled in, or takes more than 10 s or 16
     *     MiB
     */
    public String render(String input, TemplateModel model) throws TemplateException {
        return render(input, model, new ParsedTemplate(input, source(input), limits, Optional.empty()));
    }

    /** Renders a template. A built-in one reuses the texts of unchanged services from its last rendering. */
    public String render(String input, TemplateModel model, PerServiceRenderedTextCache kept) throws TemplateException {
        if (!input.startsWith(NodeSettings.Template.BUILTIN)) {
            return render(input, model);
        }
        kept.begin(model);
        Optional<ParsedTemplate> earlier = kept.template();
        ParsedTemplate template = earlier.isPresent()
                ? earlier.get()
                : new ParsedTemplate(input, source(input), limits, Optional.of(kept));
        // A parsed template takes memory. Only this one is kept, because the clients of a stopped copy fail until its
        // text is ready.
        boolean awaited = input.equals(FOR_TRAEFIK) && !model.edgeRouters().isEmpty();
        kept.keep(awaited ? Optional.of(template) : Optional.empty());
        return render(input, model, template);
    }

    private String render(String input, TemplateModel model, ParsedTemplate template) throws TemplateException {
        try {
            return template.render(model);
        } finally {
            included.put(input, template.included());
        }
    }

    /** The files that a template included when it was last rendered, and those that it did not find. */
    public Set<Path> included(String input) {
        return included.getOrDefault(input, Set.of());
    }

    /** A fingerprint of the template as it is now, and of the files that it included when it was last rendered. */
    public String sources(String input) {
        StringBuilder sources = new StringBuilder(fingerprint(input));
        included(input).stream().sorted().forEach(file -> sources.append(' ').append(fingerprint(file.toString())));
        return sources.toString();
    }

    private static String fingerprint(String input) {
        try {
            return FileContent.of(source(input)).fingerprint();
        } catch (TemplateException unreadable) {
            return "none";
        }
    }

    /** Guesses from a file's name, such as {@code tcp.tmpl}, which built-in template would do in its place. */
    private static String likelyBuiltin(Path file) {
        String name = String.valueOf(file.getFileName()).toLowerCase(Locale.ROOT);
        if (name.contains("traefik") || (name.contains("http") && !name.contains("haproxy"))) {
            return "traefik-http";
        }
        return name.contains("http") ? "haproxy-http" : "haproxy-tcp";
    }

    /** The source of a template, as a user may copy it. */
    public static String source(String input) throws TemplateException {
        try {
            byte[] source = input.startsWith(NodeSettings.Template.BUILTIN) ? builtin(input) : file(input);
            if (source.length > MAX_SOURCE) {
                throw new TemplateException(input + ": exceeds 16 MiB, expected a template");
            }
            if (IntStream.range(0, source.length)
                            .filter(at -> source[at] == '{')
                            .count()
                    > MAX_TAGS) {
                throw new TemplateException(
                        input + ": has more than " + MAX_TAGS + " tags, expected fewer: use a loop");
            }
            return UnicodeText.of(source);
        } catch (NoSuchFileException missing) {
            String likely = likelyBuiltin(Path.of(input));
            throw new TemplateException(ConfigExcerptRedactor.missing(Path.of(input))
                    + ": no such file, expected a template; write 'input: builtin:" + likely
                    + "' in watcher.yaml, or save what 'outrider template " + likely + "' prints as this file");
        } catch (UnicodeText.NotTextException other) {
            throw new TemplateException(input + ": " + other.getMessage());
        } catch (IOException unreadable) {
            throw new TemplateException(input + ": cannot be read: " + ErrorText.reason(unreadable));
        }
    }

    private static byte[] file(String input) throws IOException {
        try (InputStream in = Files.newInputStream(Path.of(input))) {
            return in.readNBytes(MAX_SOURCE + 1);
        }
    }

    private static byte[] builtin(String input) throws IOException {
        String name = input.substring(NodeSettings.Template.BUILTIN.length());
        try (InputStream in = Renderer.class.getResourceAsStream("/templates/" + name + ".qute")) {
            if (in == null) {
                throw new NoSuchFileException(input);
            }
            return in.readAllBytes();
        }
    }
}
