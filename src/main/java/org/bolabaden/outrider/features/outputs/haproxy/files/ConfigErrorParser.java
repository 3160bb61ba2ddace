package org.bolabaden.outrider.features.outputs.haproxy.files;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.bolabaden.outrider.support.observe.PrintableText;
import org.bolabaden.outrider.support.observe.ProgramOutputRedactor;

/** Turns HAProxy's log about a configuration into error lines for operators. Pure. */
public final class ConfigErrorParser {
    private static final int MAX_ERRORS = 10;
    private static final int MAX_ERROR_LENGTH = 500;
    private static final Pattern ALERT = Pattern.compile("\\[ALERT]\\s*(?:\\([0-9]+\\)\\s*)?: (?:config : )?(.*)");
    private static final Pattern PLACE = Pattern.compile("(?:[Pp]arsing )?\\[([^\\]]+):([0-9]+)]\\s?:? (.*)");
    // These lines of HAProxy only summarise earlier errors, and are dropped.
    private static final Pattern ECHO =
            Pattern.compile("(?:Error\\(s\\) found in configuration file.*|Fatal errors found in configuration\\.?)");

    private ConfigErrorParser() {}

    /**
     * Returns up to ten errors from HAProxy's log, one line each.
     *
     * @param paths maps each file that HAProxy names to the path that is shown instead
     */
    public static List<String> errors(List<String> log, Map<Path, Path> paths) {
        return log.stream()
                .map(ALERT::matcher)
                .filter(Matcher::matches)
                .map(alert -> alert.group(1).strip())
                .filter(text -> !ECHO.matcher(text).matches())
                .map(text -> shown(text, paths))
                .distinct()
                .limit(MAX_ERRORS)
                .toList();
    }

    private static String shown(String text, Map<Path, Path> paths) {
        Matcher place = PLACE.matcher(text);
        String placed = place.matches() ? place.group(1) + ":" + place.group(2) + ": " + place.group(3) : text;
        for (Map.Entry<Path, Path> path : paths.entrySet()) {
            placed = placed.replace(path.getKey().toString(), path.getValue().toString());
        }
        return PrintableText.line(ProgramOutputRedactor.ofAny().shown(placed), MAX_ERROR_LENGTH)
                .replaceAll("\\s+", " ");
    }
}
