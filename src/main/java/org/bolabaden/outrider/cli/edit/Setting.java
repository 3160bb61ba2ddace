package org.bolabaden.outrider.cli.edit;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;
import org.snakeyaml.engine.v2.nodes.ScalarNode;

/**
 * One value in watcher.yaml or in a proxy's file. Pure.
 *
 * @param line counted from 0
 * @param key the keys that lead to the value, with dots; in HAProxy's file the section, a dot and the directive
 */
record Setting(int line, String key, String value) {
    static final String HAPROXY_FILE = "haproxy/base.cfg";

    private static final Pattern TOML_TABLE = Pattern.compile("\\[+([\\w.\"'-]+)]+");
    private static final Pattern KEY = Pattern.compile("(?:^|[\\s{,])[\"']?([\\w.-]+)[\"']?(?::(?=\\s|$)|\\s*=)");
    private static final Pattern SECTION = Pattern.compile(
            "(global|defaults|frontend|backend|listen|peers|resolvers|mailers|ring|log-forward|userlist|cache)( .*)?");

    /**
     * Reads the file with that path below the configuration directory. Of a named file, each line is a value without a
     * key.
     */
    static List<Setting> of(String file, String text) {
        if (file.equals(HAPROXY_FILE)) {
            return ofHaproxy(text);
        }
        if (isNamed(file)) {
            List<String> lines = withoutComments(text);
            return IntStream.range(0, lines.size())
                    .mapToObj(number -> new Setting(number, "", lines.get(number)))
                    .toList();
        }
        try {
            return file.endsWith(".toml") || text.contains("{{") ? ofLines(text) : ofYaml(text);
        } catch (YamlEngineException invalid) {
            return ofLines(text);
        }
    }

    /** Returns true for a file that the settings only name, such as a secret or a template. */
    static boolean isNamed(String file) {
        return !file.equals(HAPROXY_FILE)
                && !file.matches("watcher\\.yaml|traefik/traefik\\.yml|traefik/dynamic/.*\\.(ya?ml|toml)");
    }

    boolean isSameAs(Setting other) {
        return key.equals(other.key) && value.equals(other.value);
    }

    private static List<Setting> ofYaml(String text) {
        List<Setting> all = new ArrayList<>();
        for (YamlTextEditor.Entry entry : new YamlTextEditor(text).entries()) {
            if (entry.value() instanceof ScalarNode scalar) {
                int line = scalar.getStartMark().orElseThrow().getLine();
                all.add(new Setting(line, String.join(".", entry.path()), scalar.getValue()));
            }
        }
        return all;
    }

    /** Reads TOML and Go templates as text. A value belongs to the last key before it. */
    private static List<Setting> ofLines(String text) {
        List<Setting> all = new ArrayList<>();
        List<String> lines = withoutComments(text);
        String table = "";
        String key = "";
        for (int number = 0; number < lines.size(); number++) {
            String line = lines.get(number);
            Matcher header = TOML_TABLE.matcher(line);
            if (header.matches() && Character.isLetter(header.group(1).charAt(0))) {
                table = header.group(1) + ".";
            }
            key = line.startsWith("{{") ? "" : key;
            int start = 0;
            for (Matcher next = KEY.matcher(line); next.find(); start = next.end()) {
                all.add(new Setting(number, key, line.substring(start, next.start())));
                key = table + next.group(1);
            }
            all.add(new Setting(number, key, line.substring(start)));
        }
        return all;
    }

    private static List<Setting> ofHaproxy(String text) {
        List<Setting> all = new ArrayList<>();
        List<String> lines = withoutComments(text);
        String section = "";
        for (int number = 0; number < lines.size(); number++) {
            String[] words = lines.get(number).split(" ", 2);
            if (SECTION.matcher(lines.get(number)).matches()) {
                section = lines.get(number);
            } else if (words.length > 1) {
                all.add(new Setting(number, section + "." + words[0], words[1]));
            }
        }
        return all;
    }

    /** Also joins the words of each line by single blanks. */
    static List<String> withoutComments(String text) {
        return text.lines()
                .map(line -> line.replaceFirst("(^|\\s)#.*", "").strip().replaceAll("\\s+", " "))
                .toList();
    }
}
