package org.bolabaden.outrider.traefik;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.bolabaden.outrider.render.Candidate;
import org.bolabaden.outrider.render.OutputCheck;
import org.bolabaden.outrider.render.Proxy;
import org.bolabaden.outrider.render.Renderer;

/**
 * Judges files for Traefik's file provider, since Traefik has no command that does: one file that it cannot read makes it
 * drop every router of every file beside it.
 *
 * <p>A candidate is read together with the other YAML files of its output's directory, and those below it, as Traefik
 * reads them. It must be YAML of the shape that the running Traefik knows ({@link DynamicShapes}); what it refers to must be
 * there, in it or beside it; no name of a router or a service may be in two files, because Traefik takes one of the two;
 * and rules, URLs and regular expressions must be such. A file beside it that cannot be judged (TOML, Go templates) is no
 * fault of the candidate: what it may define counts as being there.
 *
 * <p>The user's own templates that have a {@code validate} command are left to that; what they define counts for the others.
 */
public final class DynamicConfigurationCheck implements OutputCheck {
    private static final Set<Kind> UNIQUE = Set.of(
            Kind.HTTP_ROUTER, Kind.HTTP_SERVICE, Kind.TCP_ROUTER, Kind.TCP_SERVICE, Kind.UDP_ROUTER, Kind.UDP_SERVICE);

    private static final List<String> UNNAMED_TLS = List.of("certificates", "stores");

    private final Supplier<TraefikDialect> dialect;
    private final Supplier<Set<String>> named;
    private volatile Optional<Passed> passed = Optional.empty();

    /** A text of the built-in template in which nothing was found, and all else that this hung on. */
    private record Passed(String text, Surroundings surroundings) {}

    private record Surroundings(Path output, TraefikDialect dialect, Set<String> named, ProviderDirectory siblings) {}

    /** Judges for a Traefik of which nothing is known. */
    public DynamicConfigurationCheck() {
        this(() -> TraefikDialect.USUAL, Set::of);
    }

    /**
     * Judges for that Traefik.
     *
     * @param dialect how it reads files now
     * @param named middlewares that the configuration names: where one is missing Traefik leaves out that router alone, and
     *     that is told elsewhere
     */
    public DynamicConfigurationCheck(Supplier<TraefikDialect> dialect, Supplier<Set<String>> named) {
        this.dialect = dialect;
        this.named = named;
    }

    @Override
    public List<String> problems(List<Candidate> candidates) {
        List<Candidate> ours = candidates.stream()
                .filter(candidate -> candidate.proxy() == Proxy.TRAEFIK)
                .toList();
        return ours.size() == 1 && ours.getFirst().template().input().startsWith(Renderer.BUILTIN)
                ? ofBuiltIn(ours.getFirst())
                : ofAll(ours);
    }

    /** What has passed before is not read again, unless there is something to tell: that is told of the whole. */
    private List<String> ofBuiltIn(Candidate candidate) {
        Path output = place(candidate);
        Surroundings now = new Surroundings(
                output, dialect.get(), named.get(), ProviderDirectory.of(output, List.of(), Set.of(output)));
        boolean stillRight = passed.filter(before -> before.surroundings().equals(now))
                .flatMap(before -> ChangedPart.of(before.text(), candidate.text()))
                .filter(part -> ofAll(List.of(new Candidate(candidate.template(), candidate.file(), part)))
                        .isEmpty())
                .isPresent();
        List<String> problems = stillRight ? List.of() : ofAll(List.of(candidate));
        if (problems.isEmpty()) {
            passed = Optional.of(new Passed(candidate.text(), now));
        }
        return problems;
    }

    private List<String> ofAll(List<Candidate> ours) {
        Map<Path, FileFindings> findings = new LinkedHashMap<>();
        List<ProvidedFile> readable = new ArrayList<>();
        for (Candidate candidate : ours) {
            Path output = place(candidate);
            FileFindings own = new FileFindings(candidate.template().output());
            findings.put(output, own);
            ProvidedFile.read(output, candidate.text(), own).ifPresent(readable::add);
        }
        boolean allRead = readable.size() == ours.size();
        TraefikDialect today = dialect.get();
        for (ProvidedFile file : readable) {
            FileFindings own = findings.getOrDefault(file.path(), new FileFindings(file.path()));
            ShapeCheck.check(file.root(), today.version(), own);
            // What the keys of a misshapen file mean is guesswork.
            if (own.lines().isEmpty()) {
                ProviderDirectory siblings = ProviderDirectory.of(file.path(), readable, findings.keySet());
                judge(file, siblings, allRead && siblings.complete(), today, own);
            }
        }
        ours.stream()
                .filter(DynamicConfigurationCheck::judgedByCommand)
                .forEach(candidate -> findings.remove(place(candidate)));
        return findings.values().stream().flatMap(own -> own.lines().stream()).toList();
    }

    @Override
    public List<String> lost(String before, String after) {
        if (OutputCheck.isOurs(before)) {
            return List.of();
        }
        Set<String> lost = names(before);
        lost.removeAll(names(after));
        return List.copyOf(lost);
    }

    private static Set<String> names(String text) {
        Set<String> names = new LinkedHashSet<>();
        if (ProvidedFile.isTemplated(text)) {
            names.add("what its Go templates ('{{') make");
        }
        ProvidedFile.read(Path.of(""), text, new FileFindings(Path.of(""))).ifPresent(file -> {
            for (Kind kind : Kind.values()) {
                file.defined(kind).keySet().forEach(name -> names.add(kind.noun() + " '" + name + "'"));
            }
            file.root()
                    .table("tls")
                    .ifPresent(tls -> UNNAMED_TLS.stream()
                            .filter(tls.entries()::containsKey)
                            .forEach(key -> names.add("tls " + key)));
        });
        return names;
    }

    private static boolean judgedByCommand(Candidate candidate) {
        return !candidate.template().input().startsWith(Renderer.BUILTIN)
                && !candidate.template().validate().isEmpty();
    }

    private static Path place(Candidate candidate) {
        return candidate.template().output().toAbsolutePath().normalize();
    }

    private void judge(
            ProvidedFile file,
            ProviderDirectory siblings,
            boolean complete,
            TraefikDialect dialect,
            FileFindings findings) {
        List<ProvidedFile> all = new ArrayList<>(List.of(file));
        all.addAll(siblings.files());
        Definitions definitions = new Definitions(all, complete, named.get());
        HttpCheck.check(file, definitions, parents(all), dialect, findings);
        StreamCheck.check(file, definitions, findings);
        duplicates(file, new Definitions(siblings.files(), true), findings);
    }

    /** Routers that others name as their parent need no service. */
    private static Set<String> parents(List<ProvidedFile> files) {
        Set<String> parents = new HashSet<>();
        files.forEach(file -> HttpCheck.each(
                file,
                Kind.HTTP_ROUTER,
                (name, line, router) -> router.scalars("parentRefs")
                        .forEach(parent -> parents.add(Definitions.localName(parent.text())))));
        return parents;
    }

    private static void duplicates(ProvidedFile file, Definitions others, FileFindings findings) {
        for (Kind kind : UNIQUE) {
            file.defined(kind)
                    .forEach((name, entry) -> others.find(kind, name)
                            .ifPresent(other -> findings.add(
                                    entry.line(),
                                    kind.noun() + " '" + name + "' is also at "
                                            + other.file().path() + ":" + other.line()
                                            + ", and Traefik takes only one of them")));
        }
    }
}
