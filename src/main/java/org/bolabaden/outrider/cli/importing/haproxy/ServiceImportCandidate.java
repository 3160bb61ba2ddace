package org.bolabaden.outrider.cli.importing.haproxy;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import org.bolabaden.outrider.apply.haproxy.cfg.ProxySection;
import org.bolabaden.outrider.apply.haproxy.cfg.ProxySection.Line;
import org.bolabaden.outrider.cli.importing.draft.ImportedServiceDraft;
import org.bolabaden.outrider.cli.importing.draft.RuleScope;

/**
 * A candidate service of the haproxy.cfg import: a host and a path, and what HAProxy does with their requests.
 *
 * @param meant what HAProxy does with the requests at which the ACLs for this host and path are aimed
 * @param fate a copy of {@code meant}, which collects comments on the other requests that the service will get
 */
record ServiceImportCandidate(String host, String path, RequestSimulationResult meant, RequestSimulationResult fate) {
    /**
     * Returns true if this service can also serve that more specific host or path, which then needs no service of its
     * own.
     */
    boolean standsFor(ServiceImportCandidate closer) {
        // Keep a separate service for a host with its own routing line in haproxy.cfg, even if a wildcard leads to the
        // same backend: health checks and certificates need the host's name.
        boolean ownRoute = closer.meant.isServed()
                && closer.path.isEmpty()
                && !closer.meant.line().equals(meant.line());
        return meant.isLike(closer.meant)
                && !ownRoute
                && (fate.draft().isClosed() || !closer.fate.draft().isClosed());
    }

    /**
     * Records that the imported service will also get requests that its rule in haproxy.cfg was not aimed at. If
     * HAProxy treated them differently, the service gets a comment; if more strictly, it refuses all clients.
     */
    void alsoGets(String requests, RequestSimulationResult other) {
        if (meant.isLike(other)) {
            fate.draft().notes.addAll(other.draft().notes);
            return;
        }
        String note = "this service now also gets " + requests + "; in haproxy.cfg, " + other.told();
        if (!fate.isServed()) {
            fate.draft().notes.add("no backend gets " + requests + " any more; in haproxy.cfg, " + other.told());
        } else if (other.isStricterThan(fate)) {
            fate.draft().closeBecause(note);
        } else {
            fate.draft().notes.add(note);
        }
    }

    /**
     * Makes this host and path a service that refuses all clients. HAProxy sent its requests to no server, and without
     * a service of their own they would reach that of a wildcard host or a shorter path.
     */
    void refuseInside(ServiceImportCandidate wider) {
        ImportedServiceDraft draft = fate.draft();
        draft.backends.addAll(wider.fate.draft().backends);
        draft.keys.setAll(wider.fate.draft().keys.deepCopy().retain("port", "certificate"));
        draft.list("allow", List.of(ImportedServiceDraft.NO_CLIENT));
        draft.notes.add(
                "'allow' blocks all clients on purpose, so that these requests do not fall through to a broader service");
    }

    /** Builds the service for services.yaml, for one host and path or for several that HAProxy treats alike. */
    ImportedServiceDraft draft(String file, HaproxyFrontendPort listener, RuleScope scope) {
        ProxySection frontend = listener.frontend().section();
        String name = fate.isServed() ? fate.backend() : frontend.name();
        int line = fate.line().map(Line::number).orElse(frontend.number());
        ImportedServiceDraft draft = new ImportedServiceDraft(
                HaproxyConfigImporter.place(name, file, line),
                frontend.isHttp() ? "" : name.isEmpty() ? "tcp" : name,
                scope);
        draft.pool = name;
        draft.adopt(fate.draft());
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
