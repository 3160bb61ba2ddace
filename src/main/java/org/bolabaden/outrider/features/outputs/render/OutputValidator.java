package org.bolabaden.outrider.features.outputs.render;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.settings.NodeSettings.Template;
import org.bolabaden.outrider.core.config.settings.ProxyKind;
import org.bolabaden.outrider.features.outputs.render.check.CandidateOutput;
import org.bolabaden.outrider.features.outputs.render.check.OutputCheck;
import org.bolabaden.outrider.features.outputs.render.check.PreviousOutput;
import org.bolabaden.outrider.features.outputs.render.model.TemplateModel;
import org.bolabaden.outrider.features.outputs.render.store.OutputText;
import org.bolabaden.outrider.support.files.FileContent;

/**
 * Runs the proxies' own checks on the candidates, the newly rendered texts that are to replace their files. A check
 * judges all candidates of a proxy at once, together with that proxy's unchanged files. The user's commands are run by
 * {@link ParallelValidateCommandRunner}.
 */
record OutputValidator(Map<ProxyKind, OutputCheck> checks) {
    OutputValidator {
        checks = Map.copyOf(checks);
    }

    private OutputCheck of(ProxyKind proxy) {
        return checks.getOrDefault(proxy, candidates -> List.of());
    }

    /**
     * Checks the candidates.
     *
     * @param changed the candidates that are to be written
     * @param present the present files, to which the candidates may refer
     * @return the errors by template; a template without an entry has passed
     */
    Map<Template, List<String>> problems(List<CandidateOutput> changed, List<CandidateOutput> present) {
        Map<Template, List<String>> problems = new HashMap<>();
        for (ProxyKind proxy : ProxyKind.values()) {
            problems.putAll(problems(of(proxy), readTogether(proxy, changed), readTogether(proxy, present)));
            problems.putAll(ownErrors(of(proxy), own(proxy, changed), readTogether(proxy, present)));
        }
        return problems;
    }

    /**
     * Returns the named definitions, such as {@code frontend stats}, that a proxy's file would lose if the newly
     * rendered text replaced it.
     */
    List<String> lost(OutputText next, FileContent disk) {
        return of(next.proxy()).lost(disk.text(), next.text());
    }

    /**
     * Adds to the template's model what depends on this machine or on the previous file, such as IPv6 support and the
     * user's own sections.
     */
    TemplateModel complete(Template template, TemplateModel model, PreviousOutput previous) {
        return of(ProxyKind.of(template)).complete(model, previous);
    }

    /** Returns true if a file differs from the text that Outrider wrote only in the user's part. */
    boolean sameButForUsersPart(Template template, String written, FileContent disk) {
        return of(ProxyKind.of(template)).sameButForUsersPart(written, disk.text());
    }

    /**
     * Returns the files that a proxy reads as one configuration: all of its files, except the user's own haproxy.cfg.
     */
    private static List<CandidateOutput> readTogether(ProxyKind proxy, List<CandidateOutput> candidates) {
        return candidates.stream()
                .filter(candidate -> candidate.proxy() == proxy)
                .filter(candidate -> proxy != ProxyKind.HAPROXY || builtin(candidate.template()))
                .toList();
    }

    /**
     * Returns the HAProxy files that come from the user's own templates and have no validate command. Those with a
     * command skip the built-in check, since they may need files and options that only the command knows.
     */
    private static List<CandidateOutput> own(ProxyKind proxy, List<CandidateOutput> candidates) {
        return candidates.stream()
                .filter(candidate -> proxy == ProxyKind.HAPROXY && candidate.proxy() == proxy)
                .filter(candidate -> !builtin(candidate.template())
                        && candidate.template().validate().isEmpty())
                .toList();
    }

    /**
     * Checks the files rendered from the user's own templates. A file passes if it is valid alone or together with the
     * present files, since it is not known which way the user's proxy reads it.
     */
    private static Map<Template, List<String>> ownErrors(
            OutputCheck check, List<CandidateOutput> own, List<CandidateOutput> present) {
        Map<Template, List<String>> problems = new HashMap<>();
        for (CandidateOutput candidate : own) {
            List<String> alone = run(check, List.of(candidate), List.of());
            boolean fits = alone.isEmpty()
                    || (!present.isEmpty()
                            && run(check, List.of(candidate), present).isEmpty());
            if (!fits) {
                problems.put(candidate.template(), alone);
            }
        }
        return problems;
    }

    /**
     * Returns true if the file is checked as a built-in template's. A copy with a validate command may need files that
     * only the command knows.
     */
    static boolean builtin(Template template) {
        return template.isBuiltin()
                || (template.isBuiltinOrCopy() && template.validate().isEmpty());
    }

    private static Map<Template, List<String>> problems(
            OutputCheck check, List<CandidateOutput> changed, List<CandidateOutput> present) {
        List<String> together = run(check, changed, present);
        if (together.isEmpty()) {
            return Map.of();
        }
        Map<Template, List<String>> problems = new HashMap<>();
        // One bad file must not hold back the good ones, so each is checked alone with the unchanged files.
        List<CandidateOutput> good = new ArrayList<>();
        for (CandidateOutput candidate : changed) {
            List<String> alone = changed.size() == 1 ? together : run(check, List.of(candidate), present);
            if (alone.isEmpty()) {
                good.add(candidate);
            } else {
                problems.put(candidate.template(), alone);
            }
        }
        List<String> rest = good.size() == changed.size() ? together : run(check, good, present);
        if (!rest.isEmpty()) {
            good.forEach(candidate -> problems.put(candidate.template(), rest));
        }
        return Collections.unmodifiableMap(problems);
    }

    private static List<String> run(OutputCheck check, List<CandidateOutput> changed, List<CandidateOutput> present) {
        if (changed.isEmpty()) {
            return List.of();
        }
        Set<Template> replaced = changed.stream().map(CandidateOutput::template).collect(Collectors.toSet());
        List<CandidateOutput> whole = Stream.concat(
                        changed.stream(), present.stream().filter(file -> !replaced.contains(file.template())))
                .toList();
        return CandidateOutput.settledPlaces(check.errors(whole), changed);
    }
}
