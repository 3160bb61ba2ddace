package org.bolabaden.outrider.cli.importing.draft;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.HostPathRoute;
import org.bolabaden.outrider.core.config.Registry;
import org.bolabaden.outrider.core.config.Service;
import org.bolabaden.outrider.core.config.load.RegistryTextValidator;
import org.bolabaden.outrider.core.config.values.HostPattern;
import org.bolabaden.outrider.support.observe.PrintableText;

/** Writes the results of an import as a services.yaml, or as the additions to an existing one. */
public final class ImportedRegistryWriter {
    private static final int MAX_COMMENT = 400;
    /**
     * The distance between a backend's port and the port for clients, since HAProxy cannot listen at the backend's own
     * port on the same node.
     */
    private static final int PORT_OFFSET = 10_000;

    private static final int HIGHEST_PORT = 65_535;
    private static final Pattern PLAIN = Pattern.compile("(?!(?i:true|false|null)$)[A-Za-z/][A-Za-z0-9/._@-]*");

    private final Registry existing;
    private final Set<String> names = new HashSet<>();
    private final Set<Integer> ports = new HashSet<>();
    /** The name of the service that has each host and path, or each server name at a port. */
    private final Map<String, String> places = new HashMap<>();

    private final Map<String, ImportedServiceDraft> drafts = new TreeMap<>();
    private final Map<String, Set<String>> origins = new HashMap<>();
    private final List<ImportResult.LeftOut> leftOut = new ArrayList<>();
    /**
     * The tcp services that have access control and could not be imported. Other services at their ports would get
     * their connections, and so are made to refuse all clients.
     */
    private final List<ImportedServiceDraft> lostAtPorts = new ArrayList<>();

    private ImportedRegistryWriter(Registry existing) {
        this.existing = existing;
        for (Service service : existing.services().values()) {
            String name = service.name().value();
            names.add(name.toLowerCase(Locale.ROOT));
            service.port().ifPresent(ports::add);
            String port = service.port().isPresent() ? ":" + service.port().getAsInt() : "";
            HostPathRoute.of(service).forEach(claim -> places.put(claim.host().text() + port + claim.path(), name));
            if (service.hosts().isEmpty()) {
                places.put("*" + port, name);
            }
        }
        existing.discovery().hosts().keySet().forEach(host -> places.put(host, host));
    }

    /**
     * Returns the text of services.yaml. Pure.
     *
     * @param existing the present services.yaml, whose services are not repeated
     */
    public static String of(List<ImportResult> results, Registry existing) {
        ImportedRegistryWriter text = new ImportedRegistryWriter(existing);
        results.stream()
                .filter(ImportResult.ByPort.class::isInstance)
                .forEach(one -> text.ports.add(((ImportResult.ByPort) one).published()));
        for (ImportResult result : results) {
            switch (result) {
                case ImportedServiceDraft draft -> text.add(draft);
                case ImportResult.ByPort one -> text.add(one);
                case ImportResult.LeftOut out -> text.leftOut.add(out);
            }
        }
        text.leftOut.forEach(text::closeBeside);
        text.lostAtPorts.forEach(text::closeAtItsPort);
        return text.written();
    }

    private void add(ImportResult.ByPort found) {
        ImportedServiceDraft draft =
                new ImportedServiceDraft(found.from(), found.name(), new RuleScope(List.of("*"), List.of()));
        draft.backend(found.backend());
        found.closedBy().forEach(draft::close);
        if (names.contains(found.name().toLowerCase(Locale.ROOT))) {
            Optional.ofNullable(drafts.get(found.name())).ifPresent(copy -> draft.keys.setAll(copy.keys));
            join(found.name(), draft);
        } else {
            add(draft);
        }
    }

    private void add(ImportedServiceDraft draft) {
        if (draft.isTcp()) {
            draft.keys.put(
                    "port", draft.keys.has("port") ? draft.keys.path("port").asInt() : freePort(draft));
            // The original spread its sessions. Backends that are joined later had clients of their own.
            if (draft.backends.size() > 1 && !draft.keys.has("primary") && !draft.keys.has("balance")) {
                draft.keys.put("balance", "roundrobin");
            }
        }
        String name = freeName(draft);
        Optional<String> error = error(name, draft).flatMap(_ -> dropRefusedKeys(name, draft));
        String port = draft.isTcp() ? ":" + draft.keys.path("port") : "";
        List<String> own = draft.scope.hosts().stream()
                .flatMap(host -> draft.scope.paths().isEmpty()
                        ? Stream.of(host + port)
                        : draft.scope.paths().stream().map(host::concat))
                .toList();
        Optional<String> other =
                own.stream().map(places::get).filter(Objects::nonNull).findFirst();
        if (error.isPresent()) {
            leave(draft, error.get());
        } else if (other.isPresent()) {
            join(other.get(), draft);
        } else {
            own.forEach(place -> places.put(place, name));
            names.add(HostPattern.sample(name).toLowerCase(Locale.ROOT));
            drafts.put(name, draft);
            origins.put(name, new TreeSet<>(Set.of(draft.from())));
        }
    }

    private Optional<String> error(String name, ImportedServiceDraft draft) {
        return RegistryTextValidator.error((draft.isTcp() ? "tcp:\n" : "http:\n") + entry(name, draft));
    }

    /**
     * Drops each key whose value services.yaml refuses, and makes the service refuse all clients. If the whole service
     * were left out, its requests would go to another one.
     *
     * @return the error that remains without any key: in the hosts, paths, port or backends
     */
    private Optional<String> dropRefusedKeys(String name, ImportedServiceDraft draft) {
        ObjectNode original = draft.keys.deepCopy();
        draft.keys.retain("port");
        Optional<String> lasting = error(name, draft);
        original.forEachEntry((key, value) -> {
            draft.keys.set(key, value);
            Optional<String> refusal = lasting.isPresent() ? Optional.empty() : error(name, draft);
            refusal.ifPresent(why -> {
                draft.keys.remove(key);
                draft.close(key + " (" + why + ")");
            });
        });
        return lasting;
    }

    /**
     * Adds a draft's backends to the service that takes the same requests. If services.yaml has that service already,
     * the missing backends are only named.
     */
    private void join(String name, ImportedServiceDraft draft) {
        ImportedServiceDraft first = drafts.get(name);
        if (first == null) {
            Set<String> there = existing.services().values().stream()
                    .filter(service -> service.isCalled(name))
                    .flatMap(service -> service.backends().stream())
                    .flatMap(backend -> Stream.of(
                            backend.id().endpoint().toString(),
                            backend.node() + ":" + backend.id().endpoint().port()))
                    .collect(Collectors.toSet());
            String missing = draft.backends.stream()
                    .filter(one -> !there.contains(one.asText()))
                    .map(ImportedRegistryWriter::yaml)
                    .collect(Collectors.joining(", "));
            leftOut.add(new ImportResult.LeftOut(
                    draft.from(),
                    name + " is already in services.yaml"
                            + (missing.isEmpty()
                                    ? ""
                                    : "; add " + missing + " to its backends if it is the same application")));
        } else if (first.scope.equals(draft.scope)
                && (first.pool.equals(draft.pool) || first.backends.equals(draft.backends))
                && first.keys.equals(draft.keys)
                && first.notes.equals(draft.notes)) {
            first.backends.addAll(draft.backends);
            origins.computeIfAbsent(name, none -> new TreeSet<>()).add(draft.from());
        } else {
            leave(draft, name + " matches the same requests, with other settings");
        }
    }

    private void leave(ImportedServiceDraft draft, String reason) {
        boolean protectsHosts = draft.isProtected() && !draft.isTcp();
        leftOut.add(new ImportResult.LeftOut(
                draft.from(), reason, protectsHosts ? Set.copyOf(draft.scope.hosts()) : Set.of()));
        if (draft.isProtected() && draft.isTcp()) {
            lostAtPorts.add(draft);
        }
    }

    private void closeAtItsPort(ImportedServiceDraft lost) {
        drafts.values().stream()
                .filter(draft -> draft.isTcp() && draft.keys.path("port").equals(lost.keys.path("port")))
                .forEach(draft -> draft.close("the access control of " + lost.from()));
    }

    /**
     * Makes imported services refuse all clients if they would get the requests of a protected service that could not
     * be imported. That includes those with access control of their own, which may be weaker.
     */
    private void closeBeside(ImportResult.LeftOut out) {
        out.protectedHosts().stream()
                .filter(host -> HostPattern.parse(host).isPresent())
                .map(HostPattern::new)
                .forEach(host -> drafts.values().stream()
                        .filter(draft -> !draft.isTcp()
                                && draft.scope.hosts().stream()
                                        .map(HostPattern::new)
                                        .anyMatch(host::overlaps))
                        .forEach(draft -> draft.close("the access control of " + out.from())));
    }

    private String freeName(ImportedServiceDraft draft) {
        String host = draft.scope.hosts().getFirst();
        String base = draft.isTcp()
                ? draft.name
                : draft.scope.paths().isEmpty()
                        ? host
                        : HostPattern.sample(host)
                                + draft.scope.paths().getFirst().replaceAll("[^A-Za-z0-9]+", "_");
        String name = base;
        for (int number = 2; names.contains(HostPattern.sample(name).toLowerCase(Locale.ROOT)); number++) {
            name = base + "-" + number;
        }
        return name;
    }

    private int freePort(ImportedServiceDraft draft) {
        int published = TextNode.valueOf(
                        draft.backends.iterator().next().asText().replaceFirst(".*:", ""))
                .asInt();
        int port = published + PORT_OFFSET <= HIGHEST_PORT ? published + PORT_OFFSET : published - PORT_OFFSET;
        while (!ports.add(port)) {
            port++;
        }
        return port;
    }

    private String written() {
        StringBuilder text = new StringBuilder(
                existing.services().isEmpty()
                        ? "version: 1\n"
                        : "# To be added to services.yaml, or saved as a file that it includes\n");
        for (String section : List.of("http", "tcp")) {
            String entries = drafts.entrySet().stream()
                    .filter(one -> one.getValue().isTcp() == section.equals("tcp"))
                    .map(one -> entry(one.getKey(), one.getValue()))
                    .collect(Collectors.joining());
            text.append(entries.isEmpty() ? "" : section + ":\n" + entries);
        }
        text.append(leftOut.isEmpty() ? "" : "\n# Left out:\n");
        leftOut.forEach(out -> text.append(comment("- " + out.from() + ": " + out.reason())));
        return text.toString();
    }

    private String entry(String name, ImportedServiceDraft draft) {
        StringBuilder text = new StringBuilder(
                "  " + scalar(name) + ":     " + comment(String.join(", ", origins.getOrDefault(name, Set.of()))));
        draft.notes.forEach(note -> text.append("    ").append(comment(note)));
        draft.under(name)
                .forEachEntry((key, value) -> text.append("    ")
                        .append(key)
                        .append(": ")
                        .append(yaml(value))
                        .append('\n'));
        return text.toString();
    }

    private static String yaml(JsonNode value) {
        if (value.isObject()) {
            return value.propertyStream()
                    .map(entry -> scalar(entry.getKey()) + ": " + yaml(entry.getValue()))
                    .collect(Collectors.joining(", ", "{", "}"));
        }
        if (value.isArray()) {
            return value.valueStream().map(ImportedRegistryWriter::yaml).collect(Collectors.joining(", ", "[", "]"));
        }
        return value.isTextual() ? scalar(value.asText()) : value.toString();
    }

    private static String scalar(String text) {
        return PLAIN.matcher(text).matches() ? text : TextNode.valueOf(text).toString();
    }

    /** Returns a YAML comment on one line, whatever characters a container's name has. */
    private static String comment(String text) {
        return "# " + PrintableText.line(text, MAX_COMMENT) + "\n";
    }
}
