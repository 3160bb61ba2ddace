package org.bolabaden.outrider.cli.importing.haproxy;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.bolabaden.outrider.cli.importing.haproxy.Acl.Truth;
import org.bolabaden.outrider.core.config.values.AddressRange;
import org.bolabaden.outrider.core.config.values.HostPattern;
import org.bolabaden.outrider.core.haproxy.cfg.ProxySection;
import org.bolabaden.outrider.core.haproxy.cfg.ProxySection.Line;

/**
 * Reads the conditions of a section of haproxy.cfg. A test that it does not know is {@link Truth#UNKNOWN}, never true
 * or false. Pure.
 */
final class AclReader {
    /**
     * The ACL fetches, such as {@code src} or {@code path}, whose values HAProxy surely has at each stage of a request.
     * The result of any other fetch depends on timing.
     */
    enum Knowledge {
        ADDRESS("src"),
        RESPONSE("src|ssl_fc"),
        TCP("src|ssl_fc|ssl_fc_sni|req[._]ssl_(sni|hello_type)"),
        HTTP("src|ssl_fc|ssl_fc_sni|path|(req\\.)?hdr\\((?i:host)\\)|http_auth\\([^(),]+\\)");

        private final Pattern fetches;

        Knowledge(String fetches) {
            this.fetches = Pattern.compile(fetches);
        }
    }

    /**
     * Matches an ACL test: a fetch, the match in its name, its argument, converters that change no host name, the
     * flags, and the values.
     */
    private static final Pattern TEST = Pattern.compile(
            "([\\w.]+?)(?:_(beg|end|dom|sub))?(\\([^() ]*\\))?"
                    + "((?:,lower|,host_only|,field\\(1,:\\)){0,3})((?: -i| -m (?:str|beg|end|dom|sub|ip)){0,3})(?: --)?(?: (?!-)(.+))?");

    private static final Pattern PATH = Pattern.compile("(?=.{1,200}$)(?!.*//)(?!.*/\\.+(/|$))/[A-Za-z0-9._~@:=+/-]*");
    private static final Pattern HOST = Pattern.compile("([a-z0-9._-]{1,200})(?::([0-9]+))?");
    private static final Map<String, Acl> PREDEFINED =
            Map.of("TRUE", Truth.TRUE, "FALSE", Truth.FALSE, "LOCALHOST", new Acl.Source(List.of("127.0.0.0/8")));

    private final Map<String, List<Line>> named;
    private final Map<List<Object>, Acl> read = new HashMap<>();
    private final Set<String> ports = new HashSet<>(Set.of("80", "443"));

    AclReader(ProxySection section) {
        named = section.all("acl").stream().collect(Collectors.groupingBy(line -> line.word(1)));
        section.all("bind")
                .forEach(line -> ports.add(line.word(1).substring(line.word(1).lastIndexOf(':') + 1)));
    }

    /**
     * Parses a rule's condition.
     *
     * @param condition the words from {@code if} or {@code unless} on; without any, the condition always holds
     */
    Acl condition(List<String> condition, Knowledge known) {
        if (condition.isEmpty()) {
            return Truth.TRUE;
        }
        List<List<Acl>> alternatives = new ArrayList<>(List.of(new ArrayList<>()));
        boolean negated = false;
        for (Iterator<String> words = condition.listIterator(1); words.hasNext(); ) {
            String word = words.next();
            String name = word.replaceFirst("^!+", "");
            negated ^= (word.length() - name.length()) % 2 == 1;
            if (word.equalsIgnoreCase("or") || word.equals("||")) {
                alternatives.add(new ArrayList<>());
            } else if (!name.isEmpty()) {
                Acl term = name.equals("{") ? test(untilBrace(words), known) : named(name, known);
                alternatives.getLast().add(negated ? term.negated() : term);
                negated = false;
            }
        }
        Acl holds =
                Acl.any(alternatives.stream().map(terms -> terms.isEmpty() ? Truth.UNKNOWN : Acl.all(terms.stream())));
        return condition.getFirst().equals("if") ? holds : holds.negated();
    }

    private static List<String> untilBrace(Iterator<String> words) {
        List<String> test = new ArrayList<>();
        while (words.hasNext()) {
            String next = words.next();
            if (next.equals("}")) {
                break;
            }
            test.add(next);
        }
        return test;
    }

    private Acl named(String name, Knowledge known) {
        List<Line> lines = named.get(name);
        return lines == null
                ? PREDEFINED.getOrDefault(name, Truth.UNKNOWN)
                : read.computeIfAbsent(
                        List.of(name, known),
                        _ -> Acl.any(lines.stream()
                                .map(line -> test(line.words().stream().skip(2).toList(), known))));
    }

    private Acl test(List<String> words, Knowledge known) {
        Matcher test = TEST.matcher(String.join(" ", words));
        if (!test.matches() || words.stream().anyMatch(word -> word.isEmpty() || word.contains(" "))) {
            return Truth.UNKNOWN;
        }
        String fetch = test.group(1) + Objects.toString(test.group(3), "");
        String flags = test.group(5);
        String match = flags.contains("-m ")
                ? flags.replaceFirst(".*-m (\\w+).*", "$1")
                : Objects.toString(test.group(2), "str");
        if (!known.fetches.matcher(fetch).matches()) {
            return Truth.UNKNOWN;
        }
        if (test.group(6) == null) {
            return words.size() == 1 && words.getFirst().equals(fetch) ? withoutValues(fetch) : Truth.UNKNOWN;
        }
        List<String> values = List.of(test.group(6).split(" "));
        return switch (test.group(1).replace("req_", "req.")) {
            case "src" -> match.matches("str|ip") && !flags.contains("str") ? source(values) : Truth.UNKNOWN;
            case "path" ->
                test.group(4).isEmpty()
                        ? Acl.any(values.stream().map(value -> path(value, match, flags.contains("-i"))))
                        : Truth.UNKNOWN;
            case "hdr", "req.hdr" -> hosts(values, match);
            case "ssl_fc_sni" -> new Acl.Tls().and(hosts(values, match));
            case "req.ssl_sni" -> new Acl.Hello().and(hosts(values, match));
            case "req.ssl_hello_type" -> values.equals(List.of("1")) ? new Acl.Hello() : Truth.UNKNOWN;
            default -> Truth.UNKNOWN;
        };
    }

    private static Acl withoutValues(String fetch) {
        if (fetch.startsWith("http_auth(")) {
            return new Acl.Login(fetch.substring("http_auth(".length(), fetch.length() - 1));
        }
        return fetch.equals("ssl_fc") ? new Acl.Tls() : Truth.UNKNOWN;
    }

    private static Acl source(List<String> ranges) {
        return ranges.stream().allMatch(range -> AddressRange.parse(range).isPresent())
                ? new Acl.Source(ranges)
                : Truth.UNKNOWN;
    }

    private static Acl path(String value, String match, boolean anyCase) {
        return match.matches("str|beg") && PATH.matcher(value).matches()
                ? new Acl.Path(value, match.equals("str"), anyCase)
                : Truth.UNKNOWN;
    }

    private Acl hosts(List<String> values, String match) {
        return Acl.any(values.stream().map(value -> host(value.toLowerCase(Locale.ROOT), match)));
    }

    private Acl host(String value, String match) {
        Matcher host = HOST.matcher(value);
        if (!host.matches() || match.equals("ip")) {
            return Truth.UNKNOWN;
        }
        String name = match.equals("dom") ? host.group(1).replaceAll("^\\.|\\.$", "") : host.group(1);
        String whole = match.equals("end") ? name.replaceFirst("^\\.", "") : name;
        if (match.matches("str|end|dom") && !HostPattern.parse(whole).equals(Optional.of(whole))) {
            return Truth.UNKNOWN;
        }
        // An ACL for "host:port" can be converted only if the frontend binds that port, since Outrider's proxies ignore
        // the port in the Host header. With another port it counts as unknown.
        return new Acl.Host(match, name)
                .and(host.group(2) == null || ports.contains(host.group(2)) ? Truth.TRUE : Truth.UNKNOWN);
    }
}
