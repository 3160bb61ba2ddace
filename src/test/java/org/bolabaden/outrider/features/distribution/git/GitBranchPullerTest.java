package org.bolabaden.outrider.features.distribution.git;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.settings.DistributionSettings;
import org.bolabaden.outrider.features.alerts.send.ReceivingServer;
import org.bolabaden.outrider.support.files.DirectoryListing;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Pulling from real repositories with the real git. */
@Tag("slow")
class GitBranchPullerTest {
    @TempDir
    Path root;

    private GitRepository repository;
    private Path home;

    @AutoClose
    private GitBranchPuller pull;

    private DistributionSettings.Git git;

    @BeforeEach
    void aRepositoryWithOneCommit() {
        repository = new GitRepository(root);
        repository.write("services.yaml", "one").push();
        home = root.resolve("state with space/distribution");
        pull = new GitBranchPuller(home, System.getenv());
        git = from(repository.url(), Optional.empty(), Optional.empty());
    }

    private static DistributionSettings.Git from(String repo, Optional<String> path, Optional<Path> signers) {
        return new DistributionSettings.Git(
                repo,
                "main",
                path,
                Duration.ofSeconds(1),
                Duration.ofSeconds(20),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                signers);
    }

    private GitBranchPuller.PollResult.Fetched fetch() throws FetchException {
        return (GitBranchPuller.PollResult.Fetched) pull.poll(git);
    }

    private Path current() throws IOException {
        return home.resolve("current").toRealPath();
    }

    private void assertRefused(String why) {
        Optional<GitBranchPuller.Checkout> before = pull.checkout();
        assertThatThrownBy(() -> pull.poll(git))
                .isInstanceOf(FetchException.class)
                .hasMessageContaining(why);
        assertThat(pull.checkout()).isEqualTo(before);
    }

    @Test
    void whatIsFetchedIsItsOwnersAlone() throws Exception {
        fetch();

        try (Stream<Path> kept = Files.walk(home)) {
            assertThat(kept.filter(path -> !Files.isSymbolicLink(path)))
                    .allSatisfy(path -> assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(path)))
                            .endsWith("------"));
        }
    }

    @Test
    void theBranchsCommitIsBroughtHereOnce() throws Exception {
        GitBranchPuller.PollResult.Fetched first = fetch();

        assertThat(first.commit()).isEqualTo(repository.head());
        assertThat(first.before()).isEmpty();
        assertThat(current().resolve("services.yaml")).hasContent("one");
        assertThat(pull.poll(git)).isEqualTo(new GitBranchPuller.PollResult.Same(repository.head()));
    }

    @Test
    void theNextCommitTakesItsPlaceAndTheOneBeforeIsKept() throws Exception {
        fetch();
        String first = repository.head();
        for (String content : new String[] {"two", "three"}) {
            String before = repository.head();
            repository.write("services.yaml", content).push();
            assertThat(fetch())
                    .isEqualTo(new GitBranchPuller.PollResult.Fetched(repository.head(), Optional.of(before), false));
        }

        assertThat(current().resolve("services.yaml")).hasContent("three");
        try (Stream<Path> kept = Files.list(home.resolve("exports"))) {
            assertThat(kept)
                    .hasSize(2)
                    .noneMatch(path -> path.getFileName().toString().startsWith(first));
        }
    }

    @Test
    void aBranchThatWasRewrittenIsFollowedAndSaidToBe() throws Exception {
        repository.write("services.yaml", "two").push();
        fetch();
        repository.git("reset", "--quiet", "--hard", "HEAD~1");
        repository.git("push", "--quiet", "--force", "origin", "HEAD:main");

        assertThat(fetch().rewound()).isTrue();
        assertThat(current().resolve("services.yaml")).hasContent("one");

        repository.git("checkout", "--quiet", "--orphan", "unrelated");
        repository.write("services.yaml", "unrelated").push();

        assertThat(fetch().rewound()).isTrue();
        assertThat(current().resolve("services.yaml")).hasContent("unrelated");
    }

    @Test
    void aDirectoryOfTheRepositoryIsAllThatIsTaken() throws Exception {
        repository
                .write("infra/registry/services.yaml", "below")
                .link("elsewhere", "/etc/passwd")
                .push();
        git = from(repository.url(), Optional.of("infra/registry"), Optional.empty());

        fetch();

        assertThat(current().resolve("services.yaml")).hasContent("below");
        assertThat(current().resolve("elsewhere")).doesNotExist();
    }

    @Test
    void anotherPathOfTheSameCommitIsFetchedAnew() throws Exception {
        repository.write("a/services.yaml", "a").write("b/services.yaml", "b").push();
        git = from(repository.url(), Optional.of("a"), Optional.empty());
        fetch();

        git = from(repository.url(), Optional.of("b"), Optional.empty());

        assertThat(fetch().rewound()).isFalse();
        assertThat(current().resolve("services.yaml")).hasContent("b");
    }

    @Test
    void whatCannotBeTakenLeavesWhatIsHere() throws Exception {
        repository.write("sub/services.yaml", "sub").push();
        git = from(repository.url(), Optional.of("sub"), Optional.empty());
        fetch();

        repository.link("sub/services.d", "/etc").push();
        assertRefused("symbolic link 'sub/services.d'");

        repository
                .delete("sub/services.d")
                .write("sub/A.yaml", "A")
                .write("sub/a.yaml", "a")
                .push();
        assertRefused("differ only in case");

        repository.delete("sub").push();
        assertRefused("no file in 'sub'");

        repository.git("push", "--quiet", "origin", ":main");
        assertRefused("no branch 'main'");

        Files.move(repository.bare(), root.resolve("away"));
        assertRefused("git ls-remote");
    }

    @Test
    void aCloneThatIsBrokenIsMadeAnew() throws Exception {
        fetch();
        Path clone = home.resolve("clone.git");
        try (Stream<Path> objects = Files.walk(clone.resolve("objects"))) {
            for (Path object : objects.filter(Files::isRegularFile).toList()) {
                Files.setPosixFilePermissions(
                        object, java.nio.file.attribute.PosixFilePermissions.fromString("rw-------"));
                Files.write(object, new byte[] {1, 2, 3});
            }
        }
        Files.writeString(clone.resolve("shallow.lock"), "");
        repository.write("services.yaml", "two").push();

        assertThat(fetch().commit()).isEqualTo(repository.head());
        assertThat(current().resolve("services.yaml")).hasContent("two");
    }

    @Test
    void onlyCommitsByAnAllowedSignerAreTaken() throws Exception {
        Path key = repository.key("alice");
        Path stranger = repository.key("mallory");
        Path signers = Files.writeString(root.resolve("signers"), GitRepository.signer("alice@example.org", key));
        git = from(repository.url(), Optional.empty(), Optional.of(signers));
        assertRefused("no good ssh signature");

        repository.signing(stranger).write("services.yaml", "evil").push("-S");
        assertRefused("no good ssh signature");

        repository.signing(key).write("services.yaml", "good").push("-S");
        fetch();
        assertThat(current().resolve("services.yaml")).hasContent("good");
    }

    @Test
    void nothingOfTheRepositoryIsRun() throws Exception {
        Path proof = root.resolve("ran");
        repository
                .write(".gitattributes", "* filter=evil\n")
                .write(".gitmodules", "[submodule \"x\"]\n\tpath = x\n\turl = ext::touch " + proof + "\n")
                .push();

        fetch();

        assertThat(proof).doesNotExist();
        assertThat(current().resolve("services.yaml")).hasContent("one");
    }

    @Test
    void overSshTheKeyAndTheHostsArriveWholeWhateverTheirPaths() throws Exception {
        Path programs = Files.createDirectories(root.resolve("bin"));
        Path said = root.resolve("said");
        // Stands in for the network alone: runs at once what the other side would.
        Path ssh = Files.writeString(programs.resolve("ssh"), """
                #!/bin/sh
                printf '%%s\\n' "$@" > %s
                for last; do :; done
                exec sh -c "$last"
                """.formatted(said));
        Files.setPosixFilePermissions(ssh, java.nio.file.attribute.PosixFilePermissions.fromString("rwx------"));
        pull = new GitBranchPuller(home, java.util.Map.of("PATH", programs + ":" + System.getenv("PATH")));
        Path key = root.resolve("it's a key");
        git = new DistributionSettings.Git(
                "git@example.org:" + repository.bare(),
                "main",
                Optional.empty(),
                Duration.ofSeconds(1),
                Duration.ofSeconds(20),
                Optional.of(key),
                Optional.empty(),
                Optional.empty(),
                Optional.empty());

        assertThat(fetch().commit()).isEqualTo(repository.head());
        assertThat(Files.readAllLines(said))
                .contains(
                        "StrictHostKeyChecking=accept-new",
                        "BatchMode=yes",
                        key.toString(),
                        "UserKnownHostsFile=\"" + home.resolve("known_hosts") + "\"",
                        "git@example.org");
    }

    @Test
    void aRepositoryMayChangeItsHashBothWays() throws Exception {
        fetch();
        GitRepository newer = new GitRepository(Files.createDirectory(root.resolve("newer")), "sha256");
        String commit = newer.write("services.yaml", "two").push();

        assertThat(pull.poll(from(newer.url(), Optional.empty(), Optional.empty()))
                        .commit())
                .isEqualTo(commit)
                .hasSize(64);
        assertThat(current().resolve("services.yaml")).hasContent("two");
        assertThat(fetch().commit()).hasSize(40);
    }

    @Test
    void aRepositoryOfAnotherUserIsRead() throws Exception {
        assumeTrue(System.getProperty("user.name").equals("root"), "only root gives files away");
        for (Path file : DirectoryListing.tree(root)) {
            Files.setAttribute(file, "unix:uid", 4711);
        }

        for (String repo : List.of(repository.url(), root + "/registry", repository.tree() + "/")) {
            pull.poll(from(repo, Optional.empty(), Optional.empty()));
            assertThat(current().resolve("services.yaml")).hasContent("one");
        }
    }

    @ParameterizedTest
    @CsvSource({"301, the repository was renamed or moved", "404, is correct", "429, raise interval"})
    void whatAHostAnswersComesWithItsRemedy(int status, String remedy) {
        try (ReceivingServer host = new ReceivingServer()) {
            host.answers(status, Map.of("Location", host.url("/new.git/info/refs")), "");
            git = from(host.url("/old.git"), Optional.empty(), Optional.empty());

            assertRefused(remedy);
            assertThat(host.posted()).allMatch(asked -> asked.path().startsWith("/old.git"));
        }
    }
}
