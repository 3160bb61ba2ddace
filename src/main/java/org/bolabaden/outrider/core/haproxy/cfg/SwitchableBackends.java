package org.bolabaden.outrider.core.haproxy.cfg;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the backends to which a haproxy.cfg may send no client at all: no rule names them, or an operator can switch the
 * rule on the socket, as between the colours of a blue/green pair. Pure.
 */
public final class SwitchableBackends {
    private static final Pattern SWITCH =
            Pattern.compile("%\\[|\\$[{A-Z]|,map|\\b(var\\(proc\\.|env\\(|always_false\\b|FALSE\\b)");
    private static final Pattern SET_VARIABLE = Pattern.compile("set-var(\\([^,)]+)");

    private SwitchableBackends() {}

    public static Set<String> of(String text) {
        List<ProxySection> sections = ProxySection.of(text, false);
        Set<String> backends = sections.stream()
                .filter(section -> section.kind().equals("backend"))
                .map(ProxySection::name)
                .collect(Collectors.toCollection(HashSet::new));
        // The frontends may be in a file that was not read.
        if (sections.stream().noneMatch(ProxySection::isFrontend)) {
            return Set.of();
        }
        sections.stream().flatMap(SwitchableBackends::alwaysReached).forEach(backends::remove);
        return Set.copyOf(backends);
    }

    private static Stream<String> alwaysReached(ProxySection section) {
        List<String> variables = section.lines().stream()
                .map(ProxySection.Line::text)
                .filter(SWITCH.asPredicate())
                .flatMap(text -> SET_VARIABLE.matcher(text).results().map(found -> "var" + found.group(1)))
                .toList();
        Predicate<ProxySection.Line> readsASwitch =
                line -> SWITCH.matcher(line.text()).find() || variables.stream().anyMatch(line.text()::contains);
        Set<String> acls = section.all("acl").stream()
                .filter(readsASwitch)
                .map(acl -> acl.word(1))
                .collect(Collectors.toSet());
        Map<Boolean, List<ProxySection.Line>> bySwitch = section.all("use_backend").stream()
                .collect(Collectors.partitioningBy(readsASwitch.or(
                        rule -> rule.condition().stream().anyMatch(word -> acls.contains(word.replace("!", ""))))));
        Stream<ProxySection.Line> fixed = Stream.concat(
                bySwitch.getOrDefault(false, List.of()).stream(),
                section.all("default_backend").stream()
                        .filter(_ -> bySwitch.getOrDefault(true, List.of()).isEmpty()));
        // A script that asks a backend's servers itself leaves no count of its requests.
        Stream<String> ofScripts = section.lines().stream()
                .filter(line -> line.text().contains(" lua."))
                .flatMap(line -> line.words().stream());
        return Stream.concat(fixed.map(rule -> rule.word(1)), ofScripts);
    }
}
