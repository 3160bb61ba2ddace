package org.bolabaden.outrider.core.haproxy.cfg;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.haproxy.cfg.ProxySection.Line;

/**
 * Converts the health check of a backend of haproxy.cfg. A check may choose which server gets the traffic, as that for
 * a primary does, so a check that is not understood makes the imported service refuse all clients. Pure.
 */
public record HealthCheckConverter(HealthCheckYamlBuilder builder) {
    private static final String OPTION =
            "option (httpchk|tcp-check|redis-check|(mysql|pgsql|ldap|spop)-check|smtpchk|ssl-hello-chk)( .*)?";
    private static final Pattern OF_REDIS = Pattern.compile(
            "(?i)tcp-check (connect|comment .*"
                    + "|send (AUTH [^\r\n]+|PING|info( replication)?|QUIT)\r?\n|expect r?string (\\+?OK|\\+?PONG|role:(master|slave)))");

    /**
     * Converts the health check lines of a haproxy.cfg section, and marks them as handled. The last check option wins,
     * and the section's own option or steps replace the {@code http-check} or {@code tcp-check} lines of its defaults.
     */
    public static void take(
            ProxySection section, UnimportedConfigLines lines, boolean http, HealthCheckYamlBuilder builder) {
        HealthCheckConverter check = new HealthCheckConverter(builder);
        Optional<Line> option = lines.takeLast(OPTION);
        List<Line> httpSteps = own(section, option, lines.take("http-check .+"));
        List<Line> tcpSteps = own(section, option, lines.take("tcp-check .+"));
        String kind = option.map(line -> line.word(1)).orElse(tcpSteps.isEmpty() ? "" : "tcp-check");
        switch (kind) {
            case "" -> {}
            case "httpchk" -> new HttpCheckConverter(builder).convert(option.orElseThrow(), httpSteps, http);
            case "tcp-check" -> check.script(tcpSteps, http);
            case "redis-check" -> builder.mapping("check").put("type", "redis");
            default -> builder.lacks(option.orElseThrow() + ": the health check is only a TCP connect");
        }
        Stream.concat(
                        kind.equals("httpchk") ? Stream.empty() : httpSteps.stream(),
                        kind.equals("tcp-check") ? Stream.empty() : tcpSteps.stream())
                .filter(line -> !section.isInherited(line))
                .forEach(line -> builder.close(line + ", which does not apply to this backend's type of health check"));
    }

    private static List<Line> own(ProxySection section, Optional<Line> option, List<Line> steps) {
        List<Line> own =
                steps.stream().filter(line -> !section.isInherited(line)).toList();
        return own.isEmpty() && option.map(section::isInherited).orElse(true) ? steps : own;
    }

    private void script(List<Line> steps, boolean http) {
        String script =
                steps.stream().map(Line::text).collect(Collectors.joining("\n")).toLowerCase(Locale.ROOT);
        boolean redis = !http && (script.contains("role:") || script.contains("+pong"));
        steps.stream()
                .filter(step -> !(redis
                        ? OF_REDIS.matcher(step.text()).matches()
                        : step.text().equals("tcp-check connect")))
                .forEach(step -> builder.close(step.toString()));
        if (!redis) {
            builder.mapping("check").put("type", "tcp");
            return;
        }
        builder.mapping("check").put("type", "redis");
        if (script.contains("role:master")) {
            builder.findPrimaryByRole();
        } else if (script.contains("role:slave")) {
            builder.mapping("check").put("role", "replica");
        }
        if (script.contains("send auth ")) {
            builder.note("the check fails until Redis' password is in a file that check.password_file names");
        }
    }
}
