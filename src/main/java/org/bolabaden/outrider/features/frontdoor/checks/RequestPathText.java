package org.bolabaden.outrider.features.frontdoor.checks;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.features.fleet.traefik.model.Middleware;
import org.bolabaden.outrider.support.observe.PrintableText;

/**
 * Words what lies on a request path. Of an address it shows only the scheme, the host and the port, since the rest may
 * be secret. Pure.
 */
final class RequestPathText {

    private static final int MAX_NAMED = 6;
    private static final int MAX_TEXT = 300;

    private RequestPathText() {}

    static String of(List<Middleware> middlewares, List<String> servers) {
        List<String> parts = new ArrayList<>();
        if (!middlewares.isEmpty()) {
            parts.add("through " + listed(middlewares.stream().map(RequestPathText::named)));
        }
        if (!servers.isEmpty()) {
            parts.add("to " + listed(servers.stream().map(RequestPathText::origin)));
        }
        return parts.isEmpty() ? "" : PrintableText.line("Requests go " + String.join(" ", parts), MAX_TEXT);
    }

    private static String listed(Stream<String> names) {
        return names.distinct().limit(MAX_NAMED).collect(Collectors.joining(", "));
    }

    private static String named(Middleware middleware) {
        return middleware.name()
                + (middleware.type().equals("forwardauth")
                        ? " (which asks "
                                + origin(middleware.settings().at("address").text()) + ")"
                        : "");
    }

    private static String origin(String url) {
        return url.indexOf('/') < 0 ? url : url.replaceFirst("(?s)^([a-zA-Z0-9]+://)?(?:[^/]*@)?([^/?#]*).*", "$1$2");
    }
}
