package org.bolabaden.outrider.cli.importing.haproxy;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import org.bolabaden.outrider.cli.importing.draft.ImportedServiceDraft;
import org.bolabaden.outrider.cli.importing.draft.RuleScope;
import org.bolabaden.outrider.core.haproxy.cfg.ProxySection;
import org.bolabaden.outrider.core.haproxy.cfg.ProxySection.Line;

/**
 * A candidate service of the haproxy.cfg import: a host and a path, and what HAProxy does with their requests.
 *
 * @param intended what HAProxy does with the requests at which the ACLs for this host and path are aimed
 * @param result a copy of {@code intended}, which collects comments on the other requests that the service will get
 */
record ServiceImportCandidate(
        String host, String path, RequestSimulationResult intended, RequestSimulationResult result) {
    /**
     * Returns true if this service can also serve that more specific host or path, which then needs no service of its
     * own.
     */
    boolean standsFor(ServiceImportCandidate closer) {
        // Keep a separate service for a host with its own routing line in haproxy.cfg, even if a wildcard leads to the
        // same backend: health checks and certificates need the host's name.
        boolean ownRoute = closer.intended.isServed()
                && closer.path.isEmpty()
                && !closer.intended.line().equals(intended.line());
        return intended.isLike(closer.intended)
                && !ownRoute
                && (result.draft().isClosed() || !closer.result.draft().isClosed());
    }

    /**
     * Records that the imported service will also get requests that its rule in haproxy.cfg was not aimed at. If
     * HAProxy treated them differently, the service gets a comment; if more strictly, it refuses all clients.
     */
    void alsoGets(String requests, RequestSimulationResult other) {
        if (intended.isLike(other)) {
            result.draft().notes.addAll(other.draft().notes);
            return;
        }
        String note = "this service now also gets " + requests + "; in haproxy.cfg, " + other.description();
        if (!result.isServed()) {
            result.draft()
                    .notes
                    .add("no backend gets " + requests + " any more; in haproxy.cfg, " + other.description());
        } else if (other.isStricterThan(result)) {
            result.draft().closeBecause(note);
        } else {
            result.draft().notes.add(note);
        }
    }

    /**
     * Makes this host and path a service that refuses all clients. HAProxy sent its requests to no server, and without
     * a service of their own they would reach that of a wildcard host or a shorter path.
     */
    void refuseInside(ServiceImportCandidate wider) {
        ImportedServiceDraft draft = result.draft();
        draft.backends.addAll(wider.result.draft().backends);
        draft.keys.setAll(wider.result.draft().keys.deepCopy().retain("port", "certificate"));
        draft.list("allow", List.of(ImportedServiceDraft.NO_CLIENT));
        draft.notes.add(
                "'allow' blocks all clients on purpose, so that these requests do not fall through to a broader service");
    }

    /** Builds the service for services.yaml, for one host and path or for several that HAProxy treats alike. */
    ImportedServiceDraft draft(String file, HaproxyFrontendPort listener, RuleScope scope) {
        ProxySection frontend = listener.frontend().section();
        String name = result.isServed() ? result.backend() : frontend.name();
        int line = result.line().map(Line::number).orElse(frontend.number());
        ImportedServiceDraft draft = new ImportedServiceDraft(
                HaproxyConfigImporter.place(name, file, line),
                frontend.isHttp() ? "" : name.isEmpty() ? "tcp" : name,
                scope);
        draft.pool = name;
        draft.adopt(result.draft());
        JsonNode stripped = draft.keys.remove(RuleToServiceConverter.STRIPPED);
        if (stripped != null && scope.paths().equals(List.of(stripped.asText()))) {
            draft.keys.put("strip_path", true);
        } else if (stripped != null) {
            draft.closeBecause(stripped.asText()
                    + " was stripped from request paths, but strip_path can only strip a whole entry of 'paths'");
        }
        if (draft.isClosed() && draft.keys.has("allow")) {
            draft.notes.add("to restore the original IP allowlist, set 'allow' to " + draft.keys.path("allow"));
        }
        return draft;
    }
}
