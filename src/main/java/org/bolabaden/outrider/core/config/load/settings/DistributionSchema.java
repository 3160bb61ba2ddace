package org.bolabaden.outrider.core.config.load.settings;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.load.common.FilePathSchemas;
import org.bolabaden.outrider.core.config.load.common.ScalarSchemas;
import org.bolabaden.outrider.core.config.settings.DistributionSettings;
import org.bolabaden.outrider.core.config.settings.DistributionSettings.Method;
import org.bolabaden.outrider.core.config.yaml.DecodedMapping;
import org.bolabaden.outrider.core.config.yaml.FixedKeyMappingSchema;
import org.bolabaden.outrider.core.config.yaml.Key;

/** Describes distribution.yaml. */
public final class DistributionSchema {
    private static final Key<Method> METHOD = Key.required(
            "method",
            ScalarSchemas.word("a method", Method.class),
            "How services.yaml gets to this node: Outrider takes it from its peers or pulls it with git, or rsync, Syncthing or something else"
                    + " writes it.");
    private static final Key<String> REPO = Key.optional(
            "repo",
            // The value is not shown in errors, because users put tokens into such URLs. Git would take a leading
            // hyphen for an option.
            ScalarSchemas.matching(
                    "a repository",
                    "a URL or path without spaces that does not begin with a hyphen",
                    "[^\\s-][^\\s]{0,1023}"),
            "The repository, without a password. This and all keys below are for git.");
    private static final Key<String> BRANCH = Key.optional(
            "branch",
            ScalarSchemas.matching(
                    "a branch", "letters, digits and any of . _ / -", "[A-Za-z0-9_][A-Za-z0-9._/-]{0,254}"),
            "main",
            "The branch to follow.");
    private static final Key<String> PATH = Key.optional(
            "path",
            ScalarSchemas.matching(
                    "a directory of the repository",
                    "a relative path without ..",
                    "(?!/)(?!(.*/)?\\.\\.(/|$))[A-Za-z0-9._/@+-]{1,1024}"),
            "The directory in the repository that has services.yaml. Default: its root.");
    private static final Key<Duration> INTERVAL = Key.optional(
            "interval",
            ScalarSchemas.duration("1s", "1d"),
            Duration.ofSeconds(30),
            "How often to look for a new commit.");
    private static final Key<Duration> TIMEOUT = Key.optional(
            "timeout", ScalarSchemas.duration("1s", "10m"), Duration.ofSeconds(30), "How long a git command may take.");
    private static final Key<Path> KEY_FILE =
            FilePathSchemas.key("key_file", "The private key for ssh, without a passphrase.");
    private static final Key<Path> KNOWN_HOSTS_FILE = FilePathSchemas.key(
            "known_hosts_file",
            "The host keys to accept over ssh. Default: the first one seen is kept, and another one is refused"
                    + " afterwards.");
    private static final Key<Path> TOKEN_FILE =
            FilePathSchemas.key("token_file", "File whose first line is the token or password for an https URL.");
    private static final Key<Path> ALLOWED_SIGNERS_FILE = FilePathSchemas.key(
            "allowed_signers_file",
            "Accept only commits with a good ssh signature by a signer in this file. Its format is as"
                    + " ssh-keygen(1) describes"
                    + " under ALLOWED SIGNERS.");
    private static final List<Key<?>> OF_GIT = List.of(
            REPO, BRANCH, PATH, INTERVAL, TIMEOUT, KEY_FILE, KNOWN_HOSTS_FILE, TOKEN_FILE, ALLOWED_SIGNERS_FILE);

    public static final FixedKeyMappingSchema<DistributionSettings> SCHEMA = FixedKeyMappingSchema.checked(
            "a mapping with method",
            Stream.<Key<?>>concat(Stream.of(METHOD), OF_GIT.stream()).toList(),
            DistributionSchema::build);

    private DistributionSchema() {}

    private static Optional<DistributionSettings> build(DecodedMapping mapping) {
        return mapping.get(METHOD).flatMap(method -> {
            if (method != Method.GIT) {
                OF_GIT.forEach(key -> mapping.error(
                        key,
                        "applies only to method: git; with " + method.key()
                                + (method == Method.PEERS ? " the other nodes bring" : " something else writes")
                                + " services.yaml, expected only 'method'"));
                return Optional.of(new DistributionSettings(method, Optional.empty()));
            }
            if (!mapping.has(REPO)) {
                mapping.error("'repo' is missing, expected it for method: git");
            }
            return mapping.get(REPO).map(repo -> {
                validate(mapping, repo);
                return new DistributionSettings(method, Optional.of(git(mapping, repo)));
            });
        });
    }

    private static void validate(DecodedMapping mapping, String repo) {
        GitUrlValidator.error(repo).ifPresent(error -> mapping.error(REPO, error));
        if (!GitUrlValidator.overSsh(repo)) {
            List.of(KEY_FILE, KNOWN_HOSTS_FILE)
                    .forEach(key -> mapping.error(key, "is for ssh, expected a 'repo' such as git@host:path"));
        }
        if (!GitUrlValidator.keepsSecrets(repo)) {
            mapping.error(TOKEN_FILE, "is for https, expected a 'repo' that begins with https://");
        }
    }

    private static DistributionSettings.Git git(DecodedMapping mapping, String repo) {
        return new DistributionSettings.Git(
                repo,
                mapping.value(BRANCH),
                mapping.get(PATH)
                        .map(path -> Path.of(path).normalize().toString())
                        .filter(path -> !path.isEmpty()),
                mapping.value(INTERVAL),
                mapping.value(TIMEOUT),
                mapping.get(KEY_FILE),
                mapping.get(KNOWN_HOSTS_FILE),
                mapping.get(TOKEN_FILE),
                mapping.get(ALLOWED_SIGNERS_FILE));
    }
}
