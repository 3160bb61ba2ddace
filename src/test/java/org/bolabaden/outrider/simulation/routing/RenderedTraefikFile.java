package org.bolabaden.outrider.simulation.routing;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.bolabaden.outrider.features.fleet.traefik.model.FileConfigParser;
import org.bolabaden.outrider.features.fleet.traefik.model.TraefikConfig;
import org.bolabaden.outrider.features.outputs.render.engine.Renderer;
import org.bolabaden.outrider.features.outputs.render.engine.TemplateException;
import org.bolabaden.outrider.features.outputs.render.model.TemplateModel;

/**
 * Renders the built-in template for Traefik, and reads the text as Traefik would. It keeps the results, since rendering
 * is slow.
 */
final class RenderedTraefikFile {

    private static final int MAX_KEPT = 1_000;
    private static final Renderer RENDERER = new Renderer();
    private static final Map<TemplateModel, TraefikConfig> KEPT = new ConcurrentHashMap<>();

    private RenderedTraefikFile() {}

    static TraefikConfig of(TemplateModel model) {
        if (KEPT.size() > MAX_KEPT) {
            KEPT.clear();
        }
        return KEPT.computeIfAbsent(model, RenderedTraefikFile::render);
    }

    private static TraefikConfig render(TemplateModel model) {
        try {
            String text = RENDERER.render("builtin:traefik-http", model);
            TraefikConfig read = FileConfigParser.read("outrider.yaml", text);
            if (!read.unreadableFiles().isEmpty()) {
                throw new IllegalStateException("Traefik cannot read the rendered file:\n" + text);
            }
            return read;
        } catch (TemplateException refused) {
            throw new IllegalStateException(refused);
        }
    }
}
