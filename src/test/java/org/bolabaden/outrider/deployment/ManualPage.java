package org.bolabaden.outrider.deployment;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A page of the manual, taken apart. Its fences say what they hold: {@code yaml} a file of Outrider's, {@code yaml
 * traefik} and the like a file of others, {@code sh} commands to type, {@code console} commands with what they print,
 * {@code json}, or text that no test reads.
 *
 * @param file where it is, from the root of the checkout
 * @param anchors what may stand behind a {@code #} in a link to it
 * @param links where it leads within the repository
 * @param examples its fenced blocks
 * @param inline what stands between single backticks in its prose and tables
 */
public record ManualPage(
        Path file, Set<String> anchors, List<String> links, List<Example> examples, List<String> inline) {
    private static final Pattern FENCE = Pattern.compile("^ *```(.*)$");
    private static final Pattern HEADING = Pattern.compile("^#{1,6} +(.*)$");
    private static final Pattern LINK = Pattern.compile("]\\(([^)\\s]+)\\)");
    private static final Pattern CODE = Pattern.compile("`([^`]+)`");

    /**
     * A fenced block.
     *
     * @param language what stands behind the fence, such as {@code yaml}, or {@code yaml traefik} for a file of others
     */
    public record Example(String language, String text) {}

    /** Every page for users and developers. */
    static List<ManualPage> all() throws IOException {
        try (Stream<Path> docs = Files.walk(Path.of("docs"));
                Stream<Path> deployment = Files.walk(Path.of("helm-free-deploy"))) {
            Stream<Path> others = Stream.of("README.md", "CONTRIBUTING.md", "CHANGELOG.md", "bench/README.md")
                    .map(Path::of);
            return Stream.of(docs, deployment, others)
                    .flatMap(files -> files)
                    .filter(file -> file.toString().endsWith(".md"))
                    .sorted()
                    .map(ManualPage::read)
                    .toList();
        }
    }

    /** The text between that heading and the next one. */
    static String section(Path file, String heading) {
        StringBuilder text = new StringBuilder();
        boolean fenced = false;
        boolean inside = false;
        for (String line : Deployment.text(file).lines().toList()) {
            fenced ^= FENCE.matcher(line).matches();
            Matcher found = HEADING.matcher(line);
            if (!fenced && found.matches()) {
                inside = found.group(1).equals(heading);
            } else if (inside) {
                text.append(line).append('\n');
            }
        }
        if (text.isEmpty()) {
            throw new AssertionError(file + " has no section " + heading);
        }
        return text.toString();
    }

    static ManualPage read(Path file) {
        return of(file, Deployment.text(file));
    }

    static ManualPage of(Path file, String text) {
        Set<String> anchors = new HashSet<>();
        List<Example> examples = new ArrayList<>();
        StringBuilder prose = new StringBuilder();
        StringBuilder fenced = new StringBuilder();
        String language = null;
        for (String line : text.split("\n", -1)) {
            Matcher fence = FENCE.matcher(line);
            if (fence.matches() && language == null) {
                language = fence.group(1).strip();
            } else if (fence.matches()) {
                examples.add(
                        new Example(language, fenced.toString().stripTrailing().stripIndent() + "\n"));
                fenced.setLength(0);
                language = null;
            } else if (language != null) {
                fenced.append(line).append('\n');
            } else {
                addAnchor(line, anchors);
                prose.append(line).append('\n');
            }
        }
        List<String> links = all(LINK, CODE.matcher(prose).replaceAll(""))
                .filter(link -> !link.matches("[a-z]+:.*"))
                .toList();
        return new ManualPage(file, anchors, links, examples, all(CODE, prose).toList());
    }

    /** As GitHub makes them. */
    private static void addAnchor(String line, Set<String> anchors) {
        Matcher heading = HEADING.matcher(line);
        if (!heading.matches()) {
            return;
        }
        String plain = heading.group(1).replaceAll("]\\([^)]*\\)", "");
        String anchor = plain.toLowerCase(Locale.ROOT)
                .replaceAll("[^\\p{L}\\p{N} _-]", "")
                .replace(' ', '-');
        int again = 0;
        String name = anchor;
        while (!anchors.add(name)) {
            name = anchor + "-" + ++again;
        }
    }

    private static Stream<String> all(Pattern pattern, CharSequence text) {
        return pattern.matcher(text).results().map(found -> found.group(1));
    }

    @Override
    public String toString() {
        return file.toString();
    }
}
