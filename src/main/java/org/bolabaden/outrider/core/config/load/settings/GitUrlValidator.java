package org.bolabaden.outrider.core.config.load.settings;

import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Validates the address of a git repository. */
public final class GitUrlValidator {
    private static final String EXPECTED =
            "expected https://…, ssh://…, git://…, file://…, user@host:path or an absolute path";
    private static final Set<String> SCHEMES = Set.of("https", "http", "ssh", "git", "file");
    private static final Pattern URL =
            Pattern.compile("([A-Za-z][A-Za-z0-9+.-]*)://(?:([^/@]*)@)?(\\[[^\\]]*\\]|[^/:]*).*");
    private static final Pattern SCP_LIKE = Pattern.compile("(?:[A-Za-z0-9._-]+@)?[A-Za-z0-9._-]+:(?!:).+");
    // Matches tokens of GitHub and GitLab, which users put into a URL in place of the user name.
    private static final Pattern TOKEN = Pattern.compile("(?:gh[a-z]_|github_pat_|gl[a-z]+-).*|.{33,}");
    // Matches a password that contains a slash, which the URL pattern would take for the end of the host name.
    private static final Pattern PASSWORD_WITH_SLASH = Pattern.compile("[^/]*://[^/@]*:(?![0-9]{0,5}/)[^@]*@.*");
    private static final String VARIABLE = "${";
    private static final Set<String> LOOPBACK = Set.of("127.0.0.1", "localhost", "[::1]");

    private GitUrlValidator() {}

    /**
     * Returns why the address cannot be used, with the remedy, or empty if it is fine. The message never repeats the
     * address.
     */
    public static Optional<String> error(String repo) {
        Matcher url = URL.matcher(repo);
        if (url.matches()) {
            Optional<String> error = ofUrl(
                    url.group(1),
                    Optional.ofNullable(url.group(2)),
                    PASSWORD_WITH_SLASH.matcher(repo).matches());
            if (error.isPresent()) {
                return error;
            }
        }
        if (repo.contains(VARIABLE)) {
            return Optional.of("has a variable, which Outrider does not expand, expected the address itself");
        }
        if (url.matches()) {
            return Optional.empty();
        }
        return repo.startsWith("/") || SCP_LIKE.matcher(repo).matches()
                ? Optional.empty()
                : Optional.of("is not a git repository URL, " + EXPECTED);
    }

    private static Optional<String> ofUrl(String scheme, Optional<String> user, boolean hasPassword) {
        if (!SCHEMES.contains(scheme)) {
            return Optional.of("has an unsupported scheme, " + EXPECTED);
        }
        boolean secret = hasPassword
                || user.filter(name -> name.contains(":")
                                || name.contains(VARIABLE)
                                || TOKEN.matcher(name).matches())
                        .isPresent();
        return secret
                ? Optional.of("carries a password, expected a URL without one: write it to a file and name that with "
                        + (scheme.equals("ssh") ? "key_file" : "token_file"))
                : Optional.empty();
    }

    /** Returns whether the repository is reached over ssh. */
    static boolean overSsh(String repo) {
        return repo.startsWith("ssh://") || (!repo.contains("://") && !repo.startsWith("/"));
    }

    /**
     * Returns whether a password would be safe in transit: the repository is reached by https, or by http on loopback.
     */
    static boolean keepsSecrets(String repo) {
        Matcher url = URL.matcher(repo);
        return repo.startsWith("https://")
                || (repo.startsWith("http://") && url.matches() && LOOPBACK.contains(url.group(3)));
    }
}
