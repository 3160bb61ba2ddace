package org.bolabaden.outrider.features.distribution.git;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.bolabaden.outrider.core.config.settings.DistributionSettings;
import org.bolabaden.outrider.support.process.ShellWords;

/**
 * The options and environment with which git runs. They exclude the machine's and the user's git configuration, hooks,
 * terminal prompts, and all but the usual protocols.
 *
 * <p>A credential helper reads the token from its file and passes it to git through a pipe, so no argument, variable or
 * URL ever holds it.
 *
 * @param options the options before git's subcommand
 * @param environment git's complete environment
 */
record GitEnvironment(List<String> options, Map<String, String> environment) {
    private static final Set<String> INHERITED = Set.of(
            "PATH",
            "SSH_AUTH_SOCK",
            "SSL_CERT_FILE",
            "SSL_CERT_DIR",
            "GIT_SSL_CAINFO",
            "http_proxy",
            "https_proxy",
            "HTTPS_PROXY",
            "all_proxy",
            "ALL_PROXY",
            "no_proxy",
            "NO_PROXY");
    private static final String TOKEN_FILE = "OUTRIDER_TOKEN_FILE";
    // The helper keeps a user name from the URL: GitLab's deploy tokens have their own, and GitHub accepts any. It
    // finds
    // the line that SecretFile finds. Outrider could hand that over only in a variable, which all of git's children
    // get.
    private static final String TOKEN_HELPER =
            "!f() { [ \"$1\" = get ] || exit 0; grep -q '^username=.' || echo username=outrider;"
                    + " tr -d '\\000\\r\\376\\377' < \"$" + TOKEN_FILE + "\""
                    + " | sed -n \"1s/^$(printf '\\357\\273\\277')//; /[^[:space:]]/{s/^/password=/p;q;}\"; echo; }; f";

    GitEnvironment {
        options = List.copyOf(options);
        environment = Map.copyOf(environment);
    }

    /**
     * Returns the options and environment for one repository.
     *
     * @param home the directory in which a host key is saved when it is first seen
     * @param inherited Outrider's own environment
     */
    static GitEnvironment of(DistributionSettings.Git git, Path home, Map<String, String> inherited) {
        List<String> options = new ArrayList<>(List.of(
                "-c", "core.hooksPath=/dev/null",
                "-c", "core.symlinks=false",
                "-c", "core.fsmonitor=false",
                "-c", "protocol.ext.allow=never",
                // Redirects are refused, because one would send the token to another server.
                "-c", "http.followRedirects=false",
                "-c", "gc.auto=0",
                "-c", "maintenance.auto=false",
                "-c", "credential.helper="));
        Map<String, String> environment = new HashMap<>(inherited);
        environment.keySet().retainAll(INHERITED);
        environment.putAll(Map.of(
                "LC_ALL", "C",
                "HOME", "/nonexistent",
                "GIT_TERMINAL_PROMPT", "0",
                "GIT_CONFIG_NOSYSTEM", "1",
                "GIT_CONFIG_GLOBAL", "/dev/null",
                "GIT_ATTR_NOSYSTEM", "1",
                "GIT_ALLOW_PROTOCOL", "file:git:http:https:ssh",
                "GIT_SSH_VARIANT", "ssh",
                "GIT_SSH_COMMAND", ssh(git, home)));
        git.tokenFile().ifPresent(file -> {
            options.addAll(List.of("-c", "credential.helper=" + TOKEN_HELPER));
            environment.put(TOKEN_FILE, file.toAbsolutePath().toString());
        });
        return new GitEnvironment(options, environment);
    }

    private static String ssh(DistributionSettings.Git git, Path home) {
        Path hosts = git.knownHostsFile().orElse(home.resolve("known_hosts"));
        String strict = git.knownHostsFile().isPresent() ? "yes" : "accept-new";
        String command = "ssh -F /dev/null -o BatchMode=yes -o ConnectTimeout=10 -o StrictHostKeyChecking=" + strict
                + " -o " + ShellWords.quoted("UserKnownHostsFile=\"" + hosts.toAbsolutePath() + "\"")
                + " -o GlobalKnownHostsFile=/dev/null";
        return git.keyFile()
                .map(key -> command + " -o IdentitiesOnly=yes -i "
                        + ShellWords.quoted(key.toAbsolutePath().toString()))
                .orElse(command);
    }
}
