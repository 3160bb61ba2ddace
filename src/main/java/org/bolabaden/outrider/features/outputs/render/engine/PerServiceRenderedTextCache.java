package org.bolabaden.outrider.features.outputs.render.engine;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.bolabaden.outrider.features.outputs.render.model.HopRouter;
import org.bolabaden.outrider.features.outputs.render.model.ServiceModel;
import org.bolabaden.outrider.features.outputs.render.model.TemplateModel;
import org.bolabaden.outrider.support.observe.KeyedMemoizer;

/**
 * Caches the text that each loop of one built-in template rendered for each service and discovered route, so that a
 * change costs only those that it touches. Not thread-safe.
 *
 * <p>That is correct because such a loop reads only its element and what {@link #begin} lists. This is not known of a
 * user's template.
 */
public final class PerServiceRenderedTextCache {
    private final KeyedMemoizer<Key, String> texts = new KeyedMemoizer<>();
    private Optional<ParsedTemplate> template = Optional.empty();

    /** The cache key: a service, and the template's line at which the loop begins. */
    private record Key(int line, String service) {}

    /** Begins a rendering. Texts that the last rendering did not use are forgotten. */
    void begin(TemplateModel model) {
        texts.begin(List.of(
                model.haproxy(),
                model.traefik(),
                model.hop().tag(),
                model.hop().authorities(),
                model.maintenance().pages(),
                model.sites().anyPlain(),
                Set.copyOf(model.sites().sharedPorts().keySet())));
    }

    /**
     * Returns the service's text in the loop at that line: the cached one if the service is unchanged, or else a new
     * rendering.
     */
    String of(int line, ServiceModel service, Supplier<String> render) {
        return texts.of(new Key(line, service.name()), service, render);
    }

    /** Returns the same for the routers of a discovered route. */
    String of(int line, HopRouter route, Supplier<String> render) {
        return texts.of(new Key(line, route.name()), route, render);
    }

    /** Returns the template whose loops use this cache, if it was kept. */
    Optional<ParsedTemplate> template() {
        return template;
    }

    void keep(Optional<ParsedTemplate> parsed) {
        template = parsed;
    }
}
