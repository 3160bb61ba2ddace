package org.bolabaden.outrider.core.report.api.access;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Which header has the token in it. */
class BearerTokenTest {
    private final BearerToken token = BearerToken.of("  s3cret-of-this-node\n");

    @Test
    void theTokenIsTheTextOfTheFileWithoutWhiteSpaceAroundIt() {
        assertThat(token.isIn("Bearer s3cret-of-this-node")).isTrue();
        assertThat(token.isIn("bearer  s3cret-of-this-node ")).isTrue();
    }

    @Test
    void whatIsNearlyTheTokenIsRefused() {
        for (String wrong : new String[] {
            null,
            "",
            "Bearer",
            "Bearer ",
            "s3cret-of-this-node",
            "Basic s3cret-of-this-node",
            "Bearer s3cret-of-this-nod",
            "Bearer s3cret-of-this-nodee",
            "Bearer S3cret-of-this-node",
            "Bearer s3cret-of-this-node\0"
        }) {
            assertThat(token.isIn(wrong)).as(String.valueOf(wrong)).isFalse();
        }
    }

    private static String login(String both) {
        return "Basic " + Base64.getEncoder().encodeToString(both.getBytes(StandardCharsets.UTF_8));
    }

    @Test
    void aLoginHasItAsItsPasswordWhateverTheNameIs() {
        for (String header : List.of(
                login("anybody:s3cret-of-this-node"),
                login(":s3cret-of-this-node"),
                login("a:s3cret-of-this-node").replace("Basic", "basic"),
                "Bearer s3cret-of-this-node")) {
            assertThat(token.isInLogin(header)).as(header).isTrue();
        }
        for (String header : List.of(
                login("s3cret-of-this-node"),
                login("s3cret-of-this-node:"),
                login("a:b:s3cret-of-this-node"),
                login("a:wrong"),
                "Basic",
                "Basic %%%",
                "Basic s3cret-of-this-node")) {
            assertThat(token.isInLogin(header)).as(header).isFalse();
        }
        assertThat(token.isInLogin(null)).isFalse();
        assertThat(token.isIn(login("anybody:s3cret-of-this-node")))
                .as("a change wants it as a token")
                .isFalse();
    }

    @Test
    void anEmptyFileLetsNobodyIn() {
        for (String header : new String[] {null, "", "Bearer", "Bearer ", "Bearer \t"}) {
            assertThat(BearerToken.of(" \n").isIn(header))
                    .as(String.valueOf(header))
                    .isFalse();
        }
    }

    @Test
    void itIsNotShown() {
        assertThat(token.toString()).doesNotContain("s3cret");
    }
}
