package org.bolabaden.outrider.features.distribution.git;

import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.settings.DistributionSettings;
import org.bolabaden.outrider.support.files.AtomicFile;
import org.bolabaden.outrider.support.files.DurableDirectory;
import org.bolabaden.outrider.support.files.OwnerOnlyPermissions;
import org.bolabaden.outrider.support.observe.ConfigExcerptRedactor;
import org.bolabaden.outrider.support.secret.SecretFile;

/**
 * Checks a branch, and fetches its commit if it differs from the local one. Each call compares the branch with the
 * local checkout, and nothing is remembered in between. Only one thread may use it.
 */
public final class GitBranchPuller implements AutoCloseable {
    private static final int MAX_TOKEN = 4_096;
    private static final Pattern LISTED = Pattern.compile("(?m)^([0-9a-f]{40,64})\\s+(\\S+)$");

    private final Path home;
    private final GitCheckoutDirectories checkouts;
    private final Map<String, String> environment;
    private final Git git = new Git();

    /**
     * Creates the puller without reading or writing anything.
     *
     * @param home the directory for what is fetched, {@link DistributionSettings#home}
     * @param environment Outrider's environment, of which git gets a few variables
     */
    public GitBranchPuller(Path home, Map<String, String> environment) {
        this.home = home;
        this.checkouts = new GitCheckoutDirectories(home);
        this.environment = Map.copyOf(environment);
    }

    /** The result of a successful check of the branch. */
    public sealed interface PollResult {
        /** Returns the hash of the commit at the tip of the registry's git branch. */
        String commit();

        /** The branch's commit is the one that is already checked out. */
        record Same(String commit) implements PollResult {}

        /**
         * The branch had a new commit, which is now checked out.
         *
         * @param before the previous commit
         * @param rewound whether the branch was rewritten, so that it does not descend from the previous commit
         */
        record Fetched(String commit, Optional<String> before, boolean rewound) implements PollResult {}
    }

    /**
     * The commit that is checked out on this node.
     *
     * @param commit the full hash
     * @param at when it was fetched
     */
    public record Checkout(String commit, Instant at) {}

    /** Returns the commit that is checked out, or empty if none has been fetched yet. */
    public Optional<Checkout> checkout() {
        return checkouts.present().map(present -> new Checkout(present.commit(), present.since()));
    }

    // Checks the permissions of the token file. ssh checks those of a key file itself.
    private static void requireKept(DistributionSettings.Git git) throws FetchException {
        try {
            if (git.tokenFile().isPresent()) {
                SecretFile.requireKept(git.tokenFile().get());
                // git reads the token itself. Reading it here registers it as a secret, so that it is hidden in git's
                // error messages.
                SecretFile.line(git.tokenFile().get(), MAX_TOKEN);
            }
        } catch (NoSuchFileException missing) {
            throw FetchException.failed(
                    "git.token_file: " + ConfigExcerptRedactor.missing(Path.of(missing.getFile())) + ": no such file");
        } catch (IOException exchangeable) {
            throw FetchException.failed("git.token_file: " + exchangeable.getMessage());
        }
    }

    /**
     * Checks the branch now. It blocks for at most a few times the limit of one git command.
     *
     * @throws FetchException when the branch cannot be fetched or its commit may not be used; the current checkout
     *     stays
     */
    public PollResult poll(DistributionSettings.Git settings) throws FetchException {
        requireKept(settings);
        try {
            Git.Call call = trusted(
                    new Git.Call(GitEnvironment.of(settings, home, environment), settings.timeout()),
                    settings.repo(),
                    home);
            String head = head(call, settings);
            Optional<GitCheckoutDirectories.Present> present = checkouts.present();
            if (present.filter(now -> now.is(head, settings)).isPresent()) {
                return new PollResult.Same(head);
            }
            DurableDirectory.makePrivate(home);
            return fetch(new BareGitClone(git, call, home, head), settings, present);
        } catch (IOException disk) {
            throw FetchException.failed(
                    home + ": cannot be written (" + disk.getClass().getSimpleName() + ": " + disk.getMessage()
                            + "); check that the disk has free space and this user may write there");
        }
    }

    private String head(Git.Call call, DistributionSettings.Git settings) throws FetchException {
        String name = "refs/heads/" + settings.branch();
        String listed = git.run("git ls-remote", call, List.of("ls-remote", "--", settings.repo(), name));
        Matcher line = LISTED.matcher(listed);
        while (line.find()) {
            if (line.group(2).equals(name)) {
                return line.group(1);
            }
        }
        throw FetchException.failed("the repository has no branch '" + settings.branch()
                + "'; push one, or set branch in distribution.yaml");
    }

    private PollResult fetch(
            BareGitClone clone, DistributionSettings.Git git, Optional<GitCheckoutDirectories.Present> present)
            throws FetchException, IOException {
        boolean used = clone.exists();
        try {
            return take(clone, git, present);
        } catch (FetchException failed) {
            if (failed.isRefusal() || !used) {
                throw failed;
            }
            // Retry with a fresh clone, because a half-written one fails in too many ways to tell them from the
            // server's failures.
            clone.discard();
            return take(clone, git, present);
        }
    }

    private PollResult take(
            BareGitClone clone, DistributionSettings.Git git, Optional<GitCheckoutDirectories.Present> present)
            throws FetchException, IOException {
        String commit = clone.fetch(git);
        try {
            if (git.allowedSignersFile().isPresent()) {
                clone.verify(commit, git.allowedSignersFile().get());
            }
            Optional<String> fault = clone.tree(commit, git).refusal();
            if (fault.isPresent()) {
                throw FetchException.refused(fault.get());
            }
        } catch (FetchException refused) {
            throw refused.isRefusal()
                    ? FetchException.refused("commit " + shortened(commit) + " " + refused.reason())
                    : refused;
        }
        Path into = checkouts.begin();
        clone.export(commit, git, into);
        checkouts.commit(into, commit, git);
        Optional<String> before = present.map(GitCheckoutDirectories.Present::commit);
        boolean rewound = present.filter(old -> old.isOf(git) && !clone.descendsFrom(old.commit()))
                .isPresent();
        clone.collectGarbage();
        OwnerOnlyPermissions.closeTree(home);
        return new PollResult.Fetched(commit, before, rewound);
    }

    /** Shortens a commit's hash to 12 digits, for messages. */
    public static String shortened(String commit) {
        return commit.substring(0, Math.min(12, commit.length()));
    }

    /** Aborts a fetch that is running. */
    @Override
    public void close() {
        git.close();
    }

    /**
     * Returns the call with a config file that trusts the repository. {@code safe.directory} on the command line would
     * not reach the subprocess that reads it.
     */
    private static Git.Call trusted(Git.Call call, String repo, Path home) throws IOException {
        String path = repo.startsWith("file://") ? decoded(repo) : repo;
        if (!path.startsWith("/")) {
            return call;
        }
        StringBuilder text = new StringBuilder("[safe]\n");
        // List each path that git tries. Some releases compare the path as it was written, and others the real path.
        for (String ending : List.of("", "/.git", ".git", ".git/.git")) {
            Path place = Path.of(Path.of(path) + ending);
            if (Files.isDirectory(place)) {
                Stream.of(place, place.toRealPath())
                        .distinct()
                        .forEach(one -> text.append("directory = \"")
                                .append(one.toString()
                                        .replace("\\", "\\\\")
                                        .replace("\"", "\\\"")
                                        .replace("\n", "\\n"))
                                .append("\"\n"));
            }
        }
        Path file = home.resolve("gitconfig");
        byte[] desired = text.toString().getBytes(StandardCharsets.UTF_8);
        if (!Files.exists(file) || !Arrays.equals(Files.readAllBytes(file), desired)) {
            DurableDirectory.makePrivate(home);
            AtomicFile.replace(file, desired);
        }
        return call.with("GIT_CONFIG_GLOBAL", file.toAbsolutePath().toString());
    }

    private static String decoded(String url) {
        try {
            return Path.of(URI.create(url).getPath()).toString();
        } catch (IllegalArgumentException plain) {
            return url.substring("file://".length());
        }
    }
}
