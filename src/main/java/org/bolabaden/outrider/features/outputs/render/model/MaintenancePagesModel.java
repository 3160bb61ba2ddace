package org.bolabaden.outrider.features.outputs.render.model;

import io.quarkus.runtime.annotations.RegisterForReflection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.bolabaden.outrider.core.config.routes.HopHeaders;
import org.bolabaden.outrider.core.config.values.ServiceName;
import org.bolabaden.outrider.core.health.drain.DrainRequest;
import org.bolabaden.outrider.core.health.drain.SiteHold;
import org.bolabaden.outrider.support.observe.HtmlEscaper;

/**
 * The sites that are closed, as templates see them. Traefik answers 503 by itself, and takes the page's text from
 * HAProxy.
 *
 * @param bind where HAProxy serves the pages to Traefik; empty if it does not
 * @param held the routers whose requests wait in HAProxy while a redeploy replaces their container
 */
@RegisterForReflection(ignoreNested = false)
public record MaintenancePagesModel(
        String bind, List<Page> pages, List<ClosingRouter> routers, List<HoldingRouter> held) {

    /** The model in which all sites are open. */
    public static final MaintenancePagesModel NONE = new MaintenancePagesModel("", List.of(), List.of(), List.of());

    private static final int PRIORITY = RouterCoexistenceRules.ABOVE_LABELS + 100;

    /** The priority of the routers whose requests wait. A site that is closed stays so. */
    static final int HOLD_PRIORITY = PRIORITY - 1;

    /** The value of {@code Retry-After}, in seconds. */
    public int retryAfter() {
        return 120;
    }

    /** The priority of the routers, which is above that of every label and service. */
    public int priority() {
        return PRIORITY;
    }

    /** The priority of the routers whose requests wait. */
    public int holdPriority() {
        return HOLD_PRIORITY;
    }

    /** One element for each pause of a waiting request. */
    public List<Integer> pauses() {
        return IntStream.range(0, SiteHold.PAUSES).boxed().toList();
    }

    /** How many requests of one hold may wait. */
    public int maxWaiting() {
        return SiteHold.MAX_WAITING;
    }

    /** The mark of a request that has been held. */
    public String released() {
        return HopHeaders.RELEASED;
    }

    /** The page without a message, which a template must quote. */
    public String usualHtml() {
        return Page.html(Page.USUAL);
    }

    /** Returns the page of that service; none if it is open. */
    public List<Page> of(String service) {
        return pages.stream().filter(page -> page.service().equals(service)).toList();
    }

    MaintenancePagesModel unbound() {
        return new MaintenancePagesModel("", pages, routers, List.of());
    }

    /**
     * What the clients of a closed service get.
     *
     * @param html one line of ASCII, which a template must quote
     * @param message the text alone, on one line, which a template must quote
     */
    public record Page(String service, String html, String message) {
        private static final String USUAL = "This site is closed for a short while. Please try again in a few minutes.";
        private static final String BEGINNING = """
                <!doctype html><html lang="en"><meta charset="utf-8"><meta name="viewport" content="width=device-width,initial-scale=1">\
                <title>Down for maintenance</title><style>html{color-scheme:light dark;font:1.1rem/1.5 system-ui,sans-serif}\
                body{max-width:32rem;margin:22vh auto 0;padding:0 1.5rem;overflow-wrap:anywhere}h1{font-size:1.6rem}</style>\
                <h1>Down for maintenance</h1><p dir="auto">""";

        static Page of(ServiceName service, Optional<String> message) {
            // A peer's message has not passed this node's limits.
            String text = message.orElse(USUAL)
                    .codePoints()
                    .limit(DrainRequest.MAX_TEXT)
                    .filter(character ->
                            !Character.isISOControl(character) && Character.getType(character) != Character.SURROGATE)
                    .mapToObj(Character::toString)
                    .collect(Collectors.joining());
            return new Page(service.value(), html(text), text);
        }

        private static String html(String text) {
            return BEGINNING + text.codePoints().mapToObj(Page::escaped).collect(Collectors.joining()) + "</p></html>";
        }

        private static String escaped(int character) {
            return character >= ' ' && character <= '~'
                    ? HtmlEscaper.text(Character.toString(character))
                    : "&#" + character + ";";
        }
    }

    /**
     * A router of Traefik that takes the requests of a closed service.
     *
     * @param rule free text, which a template must quote
     * @param entryPoint where its requests arrive; empty for all entry points
     * @param tls whether it has to ask for TLS
     * @param options its TLS options; empty for none
     */
    public record ClosingRouter(
            String name, String service, String rule, String entryPoint, boolean tls, String options) {}

    /**
     * A router of Traefik that hands the requests of a held service to HAProxy.
     *
     * @param to the value of X-Outrider-To
     */
    public record HoldingRouter(ClosingRouter router, int priority, String to) {
        /** Leaves out the key. */
        @Override
        public String toString() {
            return router.toString();
        }
    }
}
