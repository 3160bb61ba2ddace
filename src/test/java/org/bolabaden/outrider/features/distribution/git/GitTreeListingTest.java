package org.bolabaden.outrider.features.distribution.git;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class GitTreeListingTest {
    private static final String HASH = "8c7e5a667f1b771847fe88c01c3de34413a1b220";

    private static String file(String name, long bytes) {
        return "100644 blob " + HASH + " " + "%7d".formatted(bytes) + "\t" + name + "\0";
    }

    @Test
    void plainFilesAreTaken() {
        GitTreeListing tree = GitTreeListing.of(file("services.yaml", 120) + file("services.d/ü.yaml", 3));

        assertThat(tree.entries())
                .extracting(GitTreeListing.Entry::name)
                .containsExactly("services.yaml", "services.d/ü.yaml");
        assertThat(tree.refusal()).isEmpty();
    }

    @Test
    void aSubmoduleIsNamed() {
        assertThat(GitTreeListing.of("160000 commit " + HASH + "       -\tservices.d\0")
                        .refusal())
                .hasValueSatisfying(fault -> assertThat(fault).contains("submodule 'services.d'"));
    }

    @Test
    void aLinkIsNamed() {
        assertThat(GitTreeListing.of("120000 blob " + HASH + "      11\ta.yaml\0")
                        .refusal())
                .hasValueSatisfying(fault -> assertThat(fault).contains("symbolic link 'a.yaml'"));
    }

    @Test
    void tooMuchIsNoRegistry() {
        assertThat(GitTreeListing.of(file("big", GitTreeListing.MAX_BYTES + 1)).refusal())
                .isPresent();
        assertThat(GitTreeListing.of(file("fits", GitTreeListing.MAX_BYTES)).refusal())
                .isEmpty();
        String many = IntStream.rangeClosed(0, GitTreeListing.MAX_FILES)
                .mapToObj(i -> file("f" + i, 1))
                .collect(Collectors.joining());
        assertThat(GitTreeListing.of(many).refusal()).isPresent();
    }

    @Test
    void aNameThatIsNoTextIsRefused() {
        assertThat(GitTreeListing.of(file("a\nb", 1)).refusal()).isPresent();
        assertThat(GitTreeListing.of(file("a\uFFFDb", 1)).refusal()).isPresent();
    }

    @Test
    void nothingThatIsListedInAnUnknownWayIsLeftUnjudged() {
        assertThat(GitTreeListing.of(file("services.yaml", 1) + "040000 tree " + HASH + "\tdirectory\0")
                        .refusal())
                .hasValueSatisfying(fault -> assertThat(fault).contains("git lists in an unknown format"));
        assertThat(GitTreeListing.of("100644 blob " + HASH + " 99999999999999999999\thuge\0")
                        .refusal())
                .isPresent();
    }

    @Test
    void sizesThatOverflowTogetherAreTooMuch() {
        assertThat(GitTreeListing.of(file("a", 999_999_999_999_999_999L).repeat(10))
                        .refusal())
                .hasValueSatisfying(fault -> assertThat(fault).contains("MiB"));
    }

    @Test
    void aNameThatTurnsItsDirectionIsNoPlainText() {
        assertThat(GitTreeListing.of(file("services\u202elmay.", 1)).refusal())
                .hasValueSatisfying(fault -> assertThat(fault).contains("not plain text"));
    }
}
