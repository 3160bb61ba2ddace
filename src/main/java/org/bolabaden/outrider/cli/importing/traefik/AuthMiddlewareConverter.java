package org.bolabaden.outrider.cli.importing.traefik;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import org.bolabaden.outrider.cli.importing.draft.ImportedServiceDraft;
import org.bolabaden.outrider.features.fleet.traefik.model.Middleware;
import org.bolabaden.outrider.features.fleet.traefik.model.TraefikConfigTree;

/**
 * Converts Traefik's address lists and auth middlewares into keys of services.yaml. Each method returns false if the
 * key cannot express the middleware.
 */
record AuthMiddlewareConverter(MergedTraefikSources sources, ImportedServiceDraft draft) {
    boolean allow(String name, UnconvertedKeyTracker keys) {
        List<String> ranges = keys.take("sourceRange").texts();
        if (draft.keys.has("allow") || ranges.isEmpty()) {
            return false;
        }
        keys.dropped("rejectStatusCode").forEach(key -> draft.lacks(key + " of " + name));
        draft.list("allow", ranges);
        return true;
    }

    boolean basicAuth(Middleware middleware, String name, UnconvertedKeyTracker keys) {
        keys.harmless("realm");
        if (keys.take("removeHeader").exists()) {
            draft.mapping("request_headers").put("Authorization", "");
        }
        String file = keys.take("usersFile").text();
        if (keys.take("users").exists() || file.isEmpty()) {
            // Two middlewares whose names give the same file name must not share one file of users.
            boolean namesake = sources.config.http().middlewares().values().stream()
                    .anyMatch(other ->
                            !other.equals(middleware) && fileName(other).equals(fileName(middleware)));
            draft.basicAuth(
                    namesake
                            ? name + "-" + Integer.toHexString(middleware.name().hashCode())
                            : name);
        } else {
            draft.keys.put("basic_auth", file);
        }
        return true;
    }

    private static String fileName(Middleware middleware) {
        return middleware.name().replaceFirst("@(file|docker)$", "").replaceAll("[^A-Za-z0-9_-]", "-");
    }

    /**
     * Converts a forwardAuth middleware. Both proxies ask the auth server before they change a request, so if an
     * earlier middleware changes it, the imported service refuses all clients.
     */
    boolean forwardAuth(String name, UnconvertedKeyTracker keys) {
        boolean changed = draft.keys.has("strip_path")
                || !new TraefikConfigTree(draft.keys)
                        .at("request_headers")
                        .beyond("X-Forwarded-Proto")
                        .isEmpty();
        if (changed) {
            draft.close("the middleware order, in which " + name
                    + " authenticates the request after other middlewares have changed it");
        }
        String address = keys.take("address").text();
        if (address.matches("(?s)\\w+://[^/]*@.*")) {
            return false;
        }
        keys.harmless("trustForwardHeader maxResponseBodySize maxBodySize");
        keys.dropped("addAuthCookiesToResponse preserveLocationHeader authSigninURL")
                .forEach(key -> draft.lacks(key + " of " + name));
        ObjectNode auth = draft.mapping("forward_auth").put("url", address);
        keys.take("authResponseHeaders")
                .texts()
                .forEach(header -> auth.withArrayProperty("headers").add(header));
        return true;
    }
}
