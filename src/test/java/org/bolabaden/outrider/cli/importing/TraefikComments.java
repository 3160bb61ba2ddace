package org.bolabaden.outrider.cli.importing;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import org.bolabaden.outrider.endtoend.rig.ClientRequest;

/**
 * Decides whether an import has said a difference: by a comment of the right kind, about the router or the service of
 * the request.
 */
record TraefikComments(TraefikOriginal original, ImportedRegistry imported) {
    private static final String MOVED = "also matched requests|it now gets requests|is now redirected to /";

    /** Returns true if the responses are a redirect to the same URL in HTTPS. */
    static boolean isUpgrade(ClientRequest request, Seen seen) {
        return !request.tls()
                && ("https://" + request.host() + request.path())
                        .equals(seen.details().get("location"));
    }

    /** @param router that took the request in the original */
    boolean say(ClientRequest request, String router, Seen before, Seen now) {
        if (imported.leftOut().stream().anyMatch(line -> names(line, router))) {
            return true;
        }
        Pattern kind = Pattern.compile(MOVED + "|" + kind(request, before, now));
        List<String> notes = new ArrayList<>();
        imported.taking(request).ifPresent(service -> notes.addAll(imported.notesOf(service)));
        boolean own = false;
        for (String line : imported.toString().lines().toList()) {
            if (line.matches("  \\S.*")) {
                own = line.contains("# " + source(router) + " (");
            } else if (own && line.contains("also matched requests")) {
                notes.add(line);
            }
        }
        return notes.stream().anyMatch(note -> kind.matcher(note).find());
    }

    private static String kind(ClientRequest request, Seen before, Seen now) {
        if (isUpgrade(request, now)) {
            return "also served it over plain HTTP|blocks all clients until";
        }
        if (!now.isServed()) {
            return "blocks all clients until|the order of its middlewares|answers 503 for this service";
        }
        return Objects.equals(before.details().get("container"), now.details().get("container"))
                ? "its value may be a secret|left out: accessControl"
                : "its servers are merged into one pool";
    }

    private boolean names(String line, String router) {
        return !router.isEmpty()
                && (line.startsWith("# - " + router + " (") || line.matches(".*\\(router " + router + "[ )].*"));
    }

    /** The container whose labels have the router, or else the router. */
    private String source(String router) {
        return original.tree("compose.yaml")
                .path("services")
                .propertyStream()
                .filter(service -> TraefikOriginal.labels(service.getValue())
                        .containsKey("traefik.http.routers." + router + ".rule"))
                .map(service -> service.getKey())
                .findFirst()
                .orElse(router);
    }
}
