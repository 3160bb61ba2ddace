package org.bolabaden.outrider.cli.importing.haproxy;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.cli.importing.draft.ImportResult;
import org.bolabaden.outrider.cli.importing.draft.ImportedServiceDraft;
import org.bolabaden.outrider.cli.importing.haproxy.HaproxyRule.Action;
import org.bolabaden.outrider.core.haproxy.cfg.ProxySection;
import org.bolabaden.outrider.core.haproxy.cfg.ProxySection.Line;

/** Finds the services in a haproxy.cfg, and names each section and line that none of them stands for. Pure. */
public final class HaproxyConfigImporter {
    private static final Pattern NAMED_LINE = Pattern.compile("line ([0-9]+) \\(");

    private final String file;
    private final List<ProxySection> sections;
    private final Map<String, ProxySection> backends = new HashMap<>();
    private final Map<List<Object>, ParsedProxySection> proxies = new HashMap<>();
    private final List<ImportResult> found = new ArrayList<>();

    public HaproxyConfigImporter(String file, List<ProxySection> sections) {
        this.file = file;
        this.sections = sections;
        sections.stream()
                .filter(section -> section.isBackend() && !section.isDisabled())
                .forEach(section -> backends.put(section.name(), section));
    }

    static String place(String name, String file, int line) {
        return name + " (" + file + ":" + line + ")";
    }

    public List<ImportResult> read() {
        List<HaproxyFrontendPort> listeners = sections.stream()
                .filter(section -> section.isFrontend() && !section.isDisabled())
                .flatMap(section -> HaproxyFrontendPort.of(proxy(section, section.isHttp())).stream())
                .toList();
        List<HaproxyFrontendPort> web = listeners.stream()
                .filter(listener -> listener.frontend().section().isHttp())
                .toList();
        found.addAll(new PublicFrontendPortSelector(file, this::services).read(web, this::leadsToServers));
        listeners.stream()
                .filter(listener -> !listener.frontend().section().isHttp())
                .forEach(listener -> found.addAll(services(List.of(listener))));
        sections.stream()
                .flatMap(HaproxyConfigImporter::unknownForAll)
                .forEach(line -> drafts().forEach(draft -> draft.close(line.toString())));
        nameTheRest();
        return found;
    }

    private ParsedProxySection proxy(ProxySection section, boolean http) {
        return proxies.computeIfAbsent(List.of(section.number(), http), _ -> ParsedProxySection.of(section, http));
    }

    private Optional<ParsedProxySection> backend(String name, boolean http) {
        return Optional.ofNullable(backends.get(name)).map(section -> proxy(section, http));
    }

    private boolean leadsToServers(HaproxyFrontendPort listener) {
        return listener.frontend()
                .targets()
                .flatMap(name -> backend(name, true).stream())
                .anyMatch(backend -> !backend.asBackend().backends.isEmpty());
    }

    private List<ImportResult> services(List<HaproxyFrontendPort> listeners) {
        boolean http = listeners.getFirst().frontend().section().isHttp();
        return FrontendConverter.of(file, new FrontendRoutingSimulator(listeners, name -> backend(name, http)));
    }

    private Stream<ImportedServiceDraft> drafts() {
        return found.stream().filter(ImportedServiceDraft.class::isInstance).map(ImportedServiceDraft.class::cast);
    }

    private static boolean isProxy(ProxySection section) {
        return section.isFrontend() || section.isBackend() || section.kind().equals("defaults");
    }

    /**
     * Returns the section's unknown lines that may affect every service: those of sections such as {@code global}, and
     * directives such as {@code .if}, which can hide whole sections.
     */
    private static Stream<Line> unknownForAll(ProxySection section) {
        return isProxy(section)
                ? section.lines().stream().filter(line -> line.word(0).startsWith("."))
                : IgnorableDirectives.unknownIn(section).stream();
    }

    private void nameTheRest() {
        Set<String> pools = drafts().map(draft -> draft.pool).collect(Collectors.toSet());
        Set<String> named = found.stream()
                .flatMap(one -> one instanceof ImportedServiceDraft draft
                        ? draft.notes.stream()
                        : Stream.of(((ImportResult.LeftOut) one).reason()))
                .flatMap(note -> NAMED_LINE.matcher(note).results().map(number -> number.group(1)))
                .collect(Collectors.toCollection(HashSet::new));
        for (ProxySection section : sections) {
            String from = place(section.name().isEmpty() ? section.kind() : section.name(), file, section.number());
            whyLeftOut(section, pools).ifPresent(reason -> found.add(new ImportResult.LeftOut(from, reason)));
            (isProxy(section) ? proxy(section, section.isHttp()).unknown() : IgnorableDirectives.unknownIn(section))
                    .stream()
                            .filter(line -> named.add(String.valueOf(line.number())))
                            .forEach(line -> found.add(new ImportResult.LeftOut(
                                    from, line + " is not understood, but affects no imported service")));
        }
    }

    private Optional<String> whyLeftOut(ProxySection section, Set<String> pools) {
        if (section.kind().matches("global|defaults|userlist")) {
            return Optional.empty();
        }
        if (!isProxy(section)) {
            return Optional.of("services.yaml has no " + section.kind() + " section");
        }
        if (section.isDisabled()) {
            return Optional.of("it is disabled");
        }
        ParsedProxySection proxy = proxy(section, section.isHttp());
        if (!section.all("server").isEmpty() || !section.isFrontend()) {
            return pools.contains(section.name())
                    ? Optional.empty()
                    : Optional.of("no imported service uses this backend");
        }
        if (proxy.binds().isEmpty()) {
            return Optional.of("it binds no port");
        }
        if (proxy.rules().stream().allMatch(rule -> rule.action() == Action.UNKNOWN)) {
            return Optional.of("it has no use_backend or default_backend that can be imported");
        }
        return Optional.empty();
    }
}
