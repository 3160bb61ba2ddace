package org.bolabaden.outrider.features.outputs.traefik.check;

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
import org.bolabaden.outrider.core.config.settings.ProxyKind;
import org.bolabaden.outrider.core.config.settings.RenderedFileHeader;
import org.bolabaden.outrider.features.fleet.traefik.model.ConfigElementKind;
import org.bolabaden.outrider.features.outputs.render.check.CandidateOutput;
import org.bolabaden.outrider.features.outputs.render.check.OutputCheck;
import org.bolabaden.outrider.features.outputs.traefik.check.HttpSectionCheck.Rules;

/**
 * Checks files for Traefik's file provider, since Traefik has no command that does. One file that Traefik cannot read
 * makes it drop every router of every file beside it.
 *
 * <p>A candidate is read together with the other YAML files in and below its output's directory, as Traefik reads them.
 * It must be YAML of the shape that the running Traefik knows ({@code DynamicConfigSchema}). Every element that it
 * refers to must be defined, in it or beside it. No name of a router or a service may be in two files, because Traefik
 * takes only one of the two. Rules, URLs and regular expressions must be valid. A neighbouring file that cannot be
 * checked (TOML, Go templates) is no fault of the candidate: any name counts as defined in it.
 *
 * <p>The user's own templates that have a {@code validate} command are left to that command; their definitions count
 * for the other files.
 */
public final class DynamicConfigurationCheck implements OutputCheck {
    private static final Set<ConfigElementKind> UNIQUE = Set.of(
            ConfigElementKind.HTTP_ROUTER,
            ConfigElementKind.HTTP_SERVICE,
            ConfigElementKind.TCP_ROUTER,
            ConfigElementKind.TCP_SERVICE,
            ConfigElementKind.UDP_ROUTER,
            ConfigElementKind.UDP_SERVICE);

    private static final List<String> UNNAMED_TLS = List.of("certificates", "stores");

    private final Supplier<TraefikDialect> dialect;
    private final Supplier<Set<String>> named;
    private volatile Optional<Passed> passed = Optional.empty();

    /** A text of the built-in template that passed the check, and the other inputs on which that result depended. */
    private record Passed(String text, Inputs inputs) {}

    private record Inputs(Path output, TraefikDialect dialect, Set<String> named, ProviderDirectory siblings) {}

    /** Creates a check for a Traefik of unknown version. */
    public DynamicConfigurationCheck() {
        this(() -> TraefikDialect.USUAL, Set::of);
    }

    /**
     * Creates a check for the running Traefik.
     *
     * @param dialect how that Traefik reads files now
     * @param named middlewares that the configuration names. If one is missing, Traefik leaves out only that router,
     *     which is reported elsewhere
     */
    public DynamicConfigurationCheck(Supplier<TraefikDialect> dialect, Supplier<Set<String>> named) {
        this.dialect = dialect;
        this.named = named;
    }

    @Override
    public List<String> errors(List<CandidateOutput> candidates) {
        List<CandidateOutput> ours = candidates.stream()
                .filter(candidate -> candidate.proxy() == ProxyKind.TRAEFIK)
                .toList();
        return ours.size() == 1 && ours.getFirst().template().isBuiltin()
                ? ofBuiltIn(ours.getFirst())
                : ofAll(ours, Optional.empty(), Rules.CHECKED);
    }

    /**
     * Checks only the part that changed since the last text that passed. If that part has an error, the whole file is
     * checked and reported. After a change beside the file all its names are checked again, but not its unchanged rules,
     * which depend on no other file and take most of the time.
     */
    private List<String> ofBuiltIn(CandidateOutput candidate) {
        Path output = outputPath(candidate);
        Inputs now =
                new Inputs(output, dialect.get(), named.get(), ProviderDirectory.of(output, List.of(), Set.of(output)));
        Optional<ProviderDirectory> siblings = Optional.of(now.siblings());
        boolean stillRight = passed.filter(before -> before.inputs().dialect().equals(now.dialect()))
                .filter(before -> changedPartPasses(before.text(), candidate, siblings))
                .filter(before -> before.inputs().equals(now)
                        || ofAll(List.of(candidate), siblings, Rules.KNOWN).isEmpty())
                .isPresent();
        List<String> errors = stillRight ? List.of() : ofAll(List.of(candidate), siblings, Rules.CHECKED);
        if (errors.isEmpty()) {
            passed = Optional.of(new Passed(candidate.text(), now));
        }
        return errors;
    }

    private boolean changedPartPasses(String before, CandidateOutput candidate, Optional<ProviderDirectory> siblings) {
        return ChangedServicesExtractor.of(before, candidate.text())
                .map(part -> new CandidateOutput(candidate.template(), candidate.file(), part))
                .filter(part -> ofAll(List.of(part), siblings, Rules.CHECKED).isEmpty())
                .isPresent();
    }

    /** Checks the candidates, and reads the files beside them unless the caller has done so. */
    private List<String> ofAll(List<CandidateOutput> ours, Optional<ProviderDirectory> alreadyRead, Rules rules) {
        Map<Path, ConfigFileErrors> errorsByFile = new LinkedHashMap<>();
        List<DynamicConfigFile> readable = new ArrayList<>();
        for (CandidateOutput candidate : ours) {
            Path output = outputPath(candidate);
            ConfigFileErrors own = new ConfigFileErrors(candidate.template().output());
            errorsByFile.put(output, own);
            DynamicConfigFile.read(output, candidate.text(), own).ifPresent(readable::add);
        }
        boolean allRead = readable.size() == ours.size();
        TraefikDialect currentDialect = dialect.get();
        for (DynamicConfigFile file : readable) {
            ConfigFileErrors own = errorsByFile.getOrDefault(file.path(), new ConfigFileErrors(file.path()));
            ValueTypeCheck.check(file.root(), currentDialect.version(), own);
            // The meaning of a file is checked only if its shape is right; otherwise it would be guesswork.
            if (own.lines().isEmpty()) {
                ProviderDirectory siblings =
                        alreadyRead.orElseGet(() -> ProviderDirectory.of(file.path(), readable, errorsByFile.keySet()));
                check(file, siblings, allRead && siblings.complete(), currentDialect, rules, own);
            }
        }
        ours.stream()
                .filter(DynamicConfigurationCheck::isCheckedByCommand)
                .forEach(candidate -> errorsByFile.remove(outputPath(candidate)));
        return errorsByFile.values().stream()
                .flatMap(own -> own.lines().stream())
                .toList();
    }

    /**
     * Checks an {@code OutriderOwnedRouterFile}. Its names are Outrider's own and it refers to no other file, so it is
     * read alone. Its maker has chosen the rule syntax of the running Traefik, so either syntax passes.
     */
    public static List<String> errorsOfOwn(Path file, String text) {
        List<String> errors = errorsAlone(file, text, TraefikDialect.USUAL);
        return errors.isEmpty()
                        || errorsAlone(file, text, new TraefikDialect(TraefikDialect.USUAL.version(), true))
                                .isEmpty()
                ? List.of()
                : errors;
    }

    private static List<String> errorsAlone(Path file, String text, TraefikDialect dialect) {
        ConfigFileErrors errors = new ConfigFileErrors(file);
        DynamicConfigFile.read(file, text, errors).ifPresent(read -> {
            ValueTypeCheck.check(read.root(), dialect.version(), errors);
            if (errors.lines().isEmpty()) {
                new DynamicConfigurationCheck()
                        .check(read, new ProviderDirectory(List.of(), true), true, dialect, Rules.CHECKED, errors);
            }
        });
        return errors.lines();
    }

    @Override
    public List<String> lost(String before, String after) {
        if (RenderedFileHeader.isOurs(before)) {
            return List.of();
        }
        Set<String> lost = names(before);
        lost.removeAll(names(after));
        return List.copyOf(lost);
    }

    private static Set<String> names(String text) {
        Set<String> names = new LinkedHashSet<>();
        if (DynamicConfigFile.isTemplated(text)) {
            names.add("the output of its Go templates ('{{')");
        }
        DynamicConfigFile.read(Path.of(""), text, new ConfigFileErrors(Path.of("")))
                .ifPresent(file -> {
                    for (ConfigElementKind kind : ConfigElementKind.values()) {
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

    private static boolean isCheckedByCommand(CandidateOutput candidate) {
        return !candidate.template().isBuiltin()
                && !candidate.template().validate().isEmpty();
    }

    private static Path outputPath(CandidateOutput candidate) {
        return candidate.template().output().toAbsolutePath().normalize();
    }

    private void check(
            DynamicConfigFile file,
            ProviderDirectory siblings,
            boolean complete,
            TraefikDialect dialect,
            Rules rules,
            ConfigFileErrors errors) {
        List<DynamicConfigFile> all = new ArrayList<>(List.of(file));
        all.addAll(siblings.files());
        DynamicConfigNameIndex definitions = new DynamicConfigNameIndex(all, complete, named.get());
        HttpSectionCheck.check(file, definitions, parents(all), dialect, rules, errors);
        TcpUdpSectionCheck.check(file, definitions, errors);
        duplicates(file, new DynamicConfigNameIndex(siblings.files(), true), errors);
    }

    /** Returns the routers that other routers name as their parent. These need no service. */
    private static Set<String> parents(List<DynamicConfigFile> files) {
        Set<String> parents = new HashSet<>();
        files.forEach(file -> HttpSectionCheck.each(
                file,
                ConfigElementKind.HTTP_ROUTER,
                (name, line, router) -> router.scalars("parentRefs")
                        .forEach(parent -> parents.add(DynamicConfigNameIndex.localName(parent.text())))));
        return parents;
    }

    private static void duplicates(DynamicConfigFile file, DynamicConfigNameIndex others, ConfigFileErrors errors) {
        for (ConfigElementKind kind : UNIQUE) {
            file.defined(kind)
                    .forEach((name, entry) -> others.find(kind, name)
                            .ifPresent(other -> errors.add(
                                    entry.line(),
                                    kind.noun() + " '" + name + "' is also defined at "
                                            + other.file().path() + ":" + other.line()
                                            + ", and Traefik takes only one of them")));
        }
    }
}
