package org.bolabaden.outrider.apply.render.engine;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.bolabaden.outrider.apply.render.model.HaproxyModel;
import org.bolabaden.outrider.apply.render.model.ServiceModel;
import org.bolabaden.outrider.apply.render.model.TemplateModel;
import org.bolabaden.outrider.apply.render.model.TraefikModel;

/**
 * Caches the text that each loop of a built-in template rendered for each service, so that a change costs only the
 * services that it touches. Not thread-safe.
 *
 * <p>That is correct because such a loop reads only its service and the {@link Surroundings}. This is not known of a
 * user's template.
 */
public final class ServiceTexts {
    private Optional<Surroundings> surroundings = Optional.empty();
    private Map<Place, Made> before = Map.of();
    private Map<Place, Made> now = Map.of();

    private record Surroundings(
            HaproxyModel haproxy, TraefikModel traefik, boolean anyPlain, Set<Integer> sharedPorts) {}

    /** The cache key: a service, and the template's line at which the loop begins. */
    private record Place(int line, String service) {}

    private record Made(ServiceModel of, String text) {}

    /** Begins a rendering. Texts that the last rendering did not use are forgotten. */
    void begin(TemplateModel model) {
        Optional<Surroundings> next = Optional.of(new Surroundings(
                model.haproxy(),
                model.traefik(),
                model.sites().anyPlain(),
                Set.copyOf(model.sites().sharedPorts().keySet())));
        before = next.equals(surroundings) ? now : Map.of();
        now = HashMap.newHashMap(before.size());
        surroundings = next;
    }

    /**
     * Returns the service's text in the loop at that line: the cached one if the service is unchanged, or else a new
     * rendering.
     */
    String of(int line, ServiceModel service, Supplier<String> render) {
        Place place = new Place(line, service.name());
        Made kept = before.get(place);
        String text = kept != null && kept.of().equals(service) ? kept.text() : render.get();
        now.put(place, new Made(service, text));
        return text;
    }

    /** Ends a rendering, and frees the texts of the one before. */
    void end() {
        before = Map.of();
    }
}
