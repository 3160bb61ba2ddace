package org.bolabaden.outrider.importing;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Reads the conditions of a haproxy.cfg that go by hosts, paths or addresses. Pure.
 *
 * @param section that defines their names
 */
record AclReader(ProxySection section) {
    /**
     * The hosts and paths of a condition, by way of Traefik's syntax.
     *
     * @throws IllegalArgumentException when it goes by something else
     */
    RuleHosts reach(List<String> condition) {
        if (condition.isEmpty()) {
            return new RuleHosts(List.of("*"), List.of());
        }
        StringBuilder rule = new StringBuilder(condition.getFirst().equals("if") ? "(" : "!(");
        String joint = "";
        for (Iterator<String> words = condition.listIterator(1); words.hasNext(); ) {
            String word = words.next();
            if (word.equalsIgnoreCase("or") || word.equals("||")) {
                joint = " || ";
            } else {
                rule.append(joint)
                        .append(tests(word, words).stream()
                                .map(AclReader::matcher)
                                .collect(Collectors.joining(" || ", "(", ")")));
                joint = " && ";
            }
        }
        return RuleHosts.of(rule + ")");
    }

    /** What a condition that is one negation tests: any of these lets a request pass. None: it is of another form. */
    List<List<String>> unless(List<String> condition) {
        Matcher negated =
                Pattern.compile("(?:unless |if ! ?)(\\{ [^{}]* }|[\\w.:-]+)").matcher(String.join(" ", condition));
        if (!negated.matches()) {
            return List.of();
        }
        Iterator<String> words = List.of(negated.group(1).split(" ")).iterator();
        return tests(words.next(), words);
    }

    private List<List<String>> tests(String word, Iterator<String> rest) {
        if (!word.equals("{")) {
            List<List<String>> named = section.all("acl " + word).stream()
                    .map(line -> line.words().stream().skip(2).toList())
                    .toList();
            return named.isEmpty() ? List.of(List.of(word)) : named;
        }
        List<String> test = new ArrayList<>();
        while (rest.hasNext()) {
            String next = rest.next();
            if (next.equals("}")) {
                break;
            }
            test.add(next);
        }
        return List.of(test);
    }

    private static String matcher(List<String> test) {
        String text = String.join(" ", test).replace(" -i ", " ").replaceFirst(",lower ", " ");
        Matcher known = Pattern.compile(
                        "(?i)(?:(?:req\\.)?hdr(?:_(end|dom))?\\(host\\)|req[._]ssl_sni|ssl_fc_sni|(path)(?:_(beg))?)(?: -m (str|end|dom|beg))? ([^-` ][^`]*)")
                .matcher(text);
        if (known.matches()) {
            String how = Stream.of(known.group(1), known.group(3), known.group(4), "str")
                    .filter(Objects::nonNull)
                    .findFirst()
                    .orElseThrow();
            boolean path = known.group(2) != null;
            if (path == how.equals("beg")) {
                return Stream.of(known.group(5).split(" "))
                        .flatMap(value -> path ? Stream.of(value) : hosts(value.replaceFirst(":[0-9]+$", ""), how))
                        .collect(Collectors.joining("`, `", path ? "PathPrefix(`" : "Host(`", "`)"));
            }
        }
        throw new IllegalArgumentException("it goes by something else than host names and beginnings of paths");
    }

    private static Stream<String> hosts(String value, String how) {
        if (how.equals("str")) {
            return Stream.of(value);
        }
        return value.startsWith(".") ? Stream.of("*" + value) : Stream.of(value, "*." + value);
    }
}
