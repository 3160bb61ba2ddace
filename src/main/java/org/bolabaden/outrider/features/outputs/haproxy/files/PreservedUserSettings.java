package org.bolabaden.outrider.features.outputs.haproxy.files;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.settings.RenderedFileHeader;
import org.bolabaden.outrider.core.haproxy.cfg.HandWrittenConfigSections;
import org.bolabaden.outrider.features.outputs.render.check.PreviousOutput;
import org.bolabaden.outrider.features.outputs.render.model.HaproxyModel;
import org.bolabaden.outrider.features.outputs.render.model.PreservedConfigModel;

/**
 * Keeps the settings of a user's haproxy.cfg when a rendering replaces the file: {@code global} (the workers' user,
 * TLS, logs, limits), {@code defaults}, and every other section that serves no clients by itself. They stand between
 * two marker lines in our file. The user edits them there, and the next rendering copies them word for word. Pure.
 */
final class PreservedUserSettings {
    static final String BEGIN = "# Yours: Outrider keeps these lines as they are; change them here.";
    static final String END = "# End of yours.";

    // The pattern starts with the marker, so it is searched as plain text; a leading lookbehind would be tried at every
    // character.
    private static final Pattern BLOCK = Pattern.compile(Pattern.quote(BEGIN) + "(?<![^\\n]" + Pattern.quote(BEGIN)
            + ")\\n((?s:.*?))(?<=\\n)" + Pattern.quote(END) + "(?=\\n|$)");
    // The haproxy.cfg sections that serve clients. They are not copied into the output as user settings;
    // instead, a file with such sections of the user's is not overwritten.
    private static final Set<String> SERVING = Set.of("frontend", "backend", "listen");
    private static final Pattern OURS = Pattern.compile("(defaults|cache|userlist)\\s+[\"']?outrider[:-].*");
    private static final Pattern STATS_SOCKET = Pattern.compile("\\s*stats\\s+socket\\s+(\\S+)(.*)");
    private static final Pattern PREFIX = Pattern.compile("^(unix|ipv4|ipv6|tcp|tcp4|tcp6)@");

    private PreservedUserSettings() {}

    /**
     * Finds the user's settings: between the markers of our file, else in the file that we replace or once replaced.
     *
     * @param standard the sections to use if there never was a file
     */
    static PreservedConfigModel of(PreviousOutput previous, HaproxyModel haproxy, String standard) {
        Optional<String> file = previous.file();
        if (file.isPresent() && isSource(file.get())) {
            return kept(sections(file.get(), haproxy), haproxy);
        }
        return previous.kept().get().stream()
                .filter(PreservedUserSettings::isSource)
                .findFirst()
                .map(text -> kept(sections(text, haproxy), haproxy))
                // With no user settings to copy, use the standard ones only for a new file. Adding them to a file that
                // an older release rendered would change how HAProxy runs.
                .orElseGet(() -> kept(
                        HandWrittenConfigSections.split(file.isPresent() || !haproxy.global() ? "" : standard),
                        haproxy));
    }

    private static boolean isSource(String text) {
        return !RenderedFileHeader.isOurs(text) || hasPart(text);
    }

    private static boolean hasPart(String text) {
        return text.contains("\n" + BEGIN + "\n");
    }

    private static List<HandWrittenConfigSections.Section> sections(String text, HaproxyModel haproxy) {
        return hasPart(text)
                ? HandWrittenConfigSections.split(marked(text))
                : HandWrittenConfigSections.split(text).stream()
                        .filter(section -> !section.word().isEmpty())
                        .filter(section -> !SERVING.contains(section.word())
                                && !OURS.matcher(section.lines().getFirst().strip())
                                        .matches())
                        .map(section -> section.word().equals("global") ? adopted(section, haproxy) : section)
                        .toList();
    }

    private static String marked(String text) {
        return BLOCK.matcher(text).results().map(block -> block.group(1)).collect(Collectors.joining());
    }

    /** Returns true if the two files differ only in the user's lines between the markers. */
    static boolean sameOutside(String one, String other) {
        return hasPart(one)
                && BLOCK.matcher(one).replaceAll("").equals(BLOCK.matcher(other).replaceAll(""));
    }

    private static PreservedConfigModel kept(List<HandWrittenConfigSections.Section> sections, HaproxyModel haproxy) {
        List<HandWrittenConfigSections.Section> settings = new ArrayList<>();
        List<HandWrittenConfigSections.Section> defaults = new ArrayList<>();
        sections.forEach(section -> (section.word().equals("defaults") ? defaults : settings).add(section));
        boolean socket = global(settings).anyMatch(line -> isSocket(line, haproxy.socket()));
        boolean logs = global(settings).anyMatch(line -> line.strip().startsWith("log "))
                && lines(defaults).anyMatch(line -> line.strip().matches("log\\s+global\\b.*"));
        // The file with the global section always gets the two comment lines that enclose the user's settings, even if
        // there are none yet, so that the user can add some.
        String first = settings.isEmpty() && !haproxy.global() ? "" : block(settings);
        return new PreservedConfigModel(first, defaults.isEmpty() ? "" : block(defaults), socket, logs);
    }

    /** Returns the user's global lines. Lines before the first section continue our own global section. */
    private static Stream<String> global(List<HandWrittenConfigSections.Section> settings) {
        return lines(settings.stream()
                .filter(section -> section.word().isEmpty() || section.word().equals("global"))
                .toList());
    }

    private static Stream<String> lines(List<HandWrittenConfigSections.Section> sections) {
        return sections.stream().flatMap(section -> section.lines().stream());
    }

    private static String block(List<HandWrittenConfigSections.Section> sections) {
        StringBuilder text = new StringBuilder(BEGIN).append('\n');
        sections.forEach(
                section -> section.lines().forEach(line -> text.append(line).append('\n')));
        return text.append(END).toString();
    }

    /**
     * Adapts the user's {@code global} section to stand beside ours. A runtime socket at our address gets the rights
     * that we need. {@code daemon} is dropped, since the program that starts HAProxy decides that.
     */
    private static HandWrittenConfigSections.Section adopted(
            HandWrittenConfigSections.Section global, HaproxyModel haproxy) {
        List<String> lines = new ArrayList<>();
        for (String line : global.lines()) {
            boolean clashes = line.strip().equals("daemon")
                    || isSocket(line, haproxy.masterSocket())
                    // Drop the runtime socket's line if another file has the main global section, which declares it.
                    || (isSocket(line, haproxy.socket()) && !haproxy.global());
            if (!clashes) {
                lines.add(isSocket(line, haproxy.socket()) ? forUs(line) : line);
            }
        }
        return new HandWrittenConfigSections.Section(global.word(), lines);
    }

    private static boolean isSocket(String line, String address) {
        Matcher socket = STATS_SOCKET.matcher(line);
        return !address.isEmpty() && socket.matches() && plain(socket.group(1)).equals(plain(address));
    }

    private static String plain(String address) {
        return PREFIX.matcher(address.replaceAll("[\"'\\\\]", ""))
                .replaceFirst("")
                .toLowerCase(Locale.ROOT);
    }

    private static String forUs(String line) {
        String admin = line.replaceAll("\\s+level\\s+\\S+", "") + " level admin";
        return admin.contains("expose-fd") ? admin : admin + " expose-fd listeners";
    }
}
