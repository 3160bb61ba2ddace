package org.bolabaden.outrider.cli.importing.draft;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.values.Weight;
import org.bolabaden.outrider.core.haproxy.cfg.HealthCheckYamlBuilder;

/** A service for services.yaml while the import builds it from the user's files. */
public final class ImportedServiceDraft implements ImportResult, HealthCheckYamlBuilder {
    /** An allow with this range alone lets no client in. */
    public static final String NO_CLIENT = "0.0.0.0/32";

    /** The service's keys, except hosts, paths and backends. */
    public final ObjectNode keys = JsonNodeFactory.instance.objectNode();

    public final Set<JsonNode> backends = new LinkedHashSet<>();
    /** The comments on the original's settings that the service lacks or changes. */
    public final Set<String> notes = new LinkedHashSet<>();

    public final RuleScope scope;
    /** The name of a tcp service; empty for an http service, which is named after its host. */
    public final String name;

    /**
     * The name of the Traefik service or HAProxy backend from which this service is imported. Different names are taken
     * for different applications.
     */
    public String pool = "";

    private final String from;
    private boolean closed;

    public ImportedServiceDraft(String from, String name, RuleScope scope) {
        this.from = from;
        this.name = name.replaceAll("[^A-Za-z0-9._-]", "-");
        this.scope = scope;
    }

    /**
     * Creates a fragment of an imported service, with keys, backends and comments but no hosts, which whole services
     * merge in by {@link #adopt}.
     */
    public static ImportedServiceDraft part() {
        return new ImportedServiceDraft("", "", new RuleScope(List.of("*"), List.of()));
    }

    public void adopt(ImportedServiceDraft part) {
        keys.setAll(part.keys.deepCopy());
        backends.addAll(part.backends);
        notes.addAll(part.notes);
        closed |= part.closed;
    }

    /** Returns true if both drafts are equal except for their hosts, paths and notes. */
    public boolean servesLike(ImportedServiceDraft other) {
        return closed == other.closed && keys.equals(other.keys) && backends.equals(other.backends);
    }

    @Override
    public void findPrimaryByRole() {
        keys.put("primary", "role");
    }

    @Override
    public void note(String text) {
        notes.add(text);
    }

    @Override
    public String from() {
        return from;
    }

    public boolean isTcp() {
        return !name.isEmpty();
    }

    public void backend(String place) {
        backends.add(TextNode.valueOf(place));
    }

    /** Adds a backend with the weight that it had in the original. */
    public void backend(String place, int weight) {
        ObjectNode one = keys.objectNode()
                .put(place.contains("/") ? "url" : "host", place)
                .put("weight", Math.clamp(weight, 0, Weight.MAX));
        backends.add(one);
    }

    @Override
    public ObjectNode mapping(String key) {
        return keys.withObjectProperty(key);
    }

    public void list(String key, Collection<String> values) {
        values.forEach(keys.withArrayProperty(key)::add);
    }

    /** Sets a header. If its value may be a secret, only a note is added, so that the value is not printed. */
    public void header(String key, String header, String value) {
        if (!value.isEmpty() && HealthCheckYamlBuilder.maybeSecret(header)) {
            notes.add("add " + header + " to " + key + " by hand: its value may be a secret, so it was not copied");
        } else {
            mapping(key).put(header, value);
        }
    }

    /** Sets {@code basic_auth} to a file that the user must fill, since the original's logins are not printed. */
    public void basicAuth(String list) {
        String file = "secrets/" + list.replaceAll("[^A-Za-z0-9_-]", "-") + ".htpasswd";
        keys.put("basic_auth", file);
        notes.add("basic auth refuses all clients until you copy the users of " + list + " into " + file);
    }

    @Override
    public void lacks(String what) {
        notes.add("left out: " + what);
    }

    /** Makes the imported service refuse all clients, with a comment that gives the reason after "because". */
    public void closeBecause(String reason) {
        closed = true;
        notes.add("'allow' blocks all clients until you edit it, because " + reason);
    }

    /**
     * Makes the imported service refuse all clients, because the named setting may be access control and cannot be
     * converted.
     */
    @Override
    public void close(String what) {
        closed = true;
        notes.add("'allow' blocks all clients until you edit it, because this could not be imported: " + what);
    }

    public boolean isClosed() {
        return closed;
    }

    public boolean isProtected() {
        return closed
                || Stream.of("allow", "basic_auth", "forward_auth", "middlewares")
                        .anyMatch(keys::has)
                || keys.path("https").has("options");
    }

    /** Returns all keys of the service as they are written under that name in services.yaml. */
    public ObjectNode under(String key) {
        ObjectNode all = keys.objectNode();
        boolean named = !isTcp() && key.equals(scope.hosts().getFirst());
        scope.hosts().stream()
                .skip(named ? 1 : 0)
                .filter(host -> !(isTcp() && host.equals("*")))
                .forEach(host -> all.withArrayProperty(isTcp() ? "sni" : named ? "aliases" : "hosts")
                        .add(host));
        scope.paths().forEach(path -> all.withArrayProperty("paths").add(path));
        all.setAll(keys);
        if (closed) {
            all.putArray("allow").add(NO_CLIENT);
        }
        all.putArray("backends").addAll(backends);
        return all;
    }
}
