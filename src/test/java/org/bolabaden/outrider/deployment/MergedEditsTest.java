package org.bolabaden.outrider.deployment;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * What {@code outrider apply} makes of another node's file. In the tables, a semicolon ends a line, and an empty cell
 * is a missing file.
 */
@Tag("slow")
class MergedEditsTest {
    private static final String FILE = "traefik/dynamic/a.yaml";

    @TempDir
    Path work;

    private String run(String script) {
        String prelude = """
                HERE=helm-free-deploy
                for part in files settings merge apply/{files,editions,merge,plan}; do . $HERE/lib/$part.sh; done
                """;
        Bootstrapped.Ended ended = Bootstrapped.script(
                List.of("bash", "-euo", "pipefail", "-c", prelude + script),
                Map.of("WORK", work.toString(), "FILE", FILE));
        assertThat(ended.exit()).as(ended.said()).isZero();
        return ended.said().strip();
    }

    private void write(String file, String lines) throws IOException {
        Files.createDirectories(work.resolve(file).getParent());
        if (lines != null) {
            Files.writeString(work.resolve(file), lines.replace(';', '\n') + "\n");
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            # base       | this node      | the other node          | overwrite | plan        | its file afterwards
                         | a: 1           |                         | ''        | add         | a: 1
            a: 1         |                | a: 1                    | ''        | remove      | ''
            a: 1         |                | a: 2                    | ''        | conflict    | a: 2
            a: 1         | a: 1           |                         | ''        | keep        | ''
            a: 1         | a: 1           | a: 2                    | ''        | keep        | a: 2
            a: 1         | a: 1           | a: 2                    | yes       | change      | a: 1
            a: 1         | a: 3           | a: 2                    | ''        | conflict    | a: 2
                         | a: 3           | a: 2                    | ''        | conflict    | a: 2
            a: 1         | a: 1;b: 1      | b: 2;a: 1               | ''        | conflict    | b: 2;a: 1
            a: 1         | a: 1;b: 1;c: 1 | a: 1;d: 1;c: 1          | ''        | change keep | a: 1;b: 1;c: 1;d: 1
            a:; b; c     | a:; x; c       | a:; b; y                | ''        | change keep | a:; x; y
            a: 1         | a: 3           | a: 2;b: # this node only | yes      | change keep | a: 3;b: # this node only
            a: 1         | a: 3           | '# this node only;a: 2' | yes       | ''          | '# this node only;a: 2'
            """)
    void theOtherNodesEditsStayUnlessTheyAreOverwritten(
            String base, String ours, String theirs, String overwrite, String plan, String result) throws IOException {
        write("base/" + FILE, base);
        write("next/" + FILE, ours);
        write("present/" + FILE, theirs);
        write("merged/" + FILE, theirs);

        String planned = run("OVERWRITTEN[$FILE]=" + overwrite + "; plan_file $WORK $FILE");

        assertThat(planned.replace(" " + FILE, "").replace('\n', ' ')).isEqualTo(plan);
        Path merged = work.resolve("merged/" + FILE);
        assertThat(Files.exists(merged) ? String.join(";", Files.readAllLines(merged)) : "")
                .isEqualTo(result);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            # base | this node | the other node | plan
                   | new       |                | add
                   | new       | ''             | change
            old    | new       | old            | change
            old    | old       |                | keep
            old    | old       | ''             | keep
            old    | new       |                | conflict
            """)
    void aSecretThatTheOtherNodeHasDeletedOrEmptiedStaysSo(String base, String ours, String theirs, String plan)
            throws IOException {
        write("base/users", base);
        write("next/users", ours);
        write("present/users", theirs);
        write("merged/users", theirs);

        assertThat(run("filter_file $WORK/base/users sha256sum; plan_file $WORK users"))
                .isEqualTo(plan + " users");
    }

    @Test
    void editionsThatWereMadeSideBySideAreMergedIntoTheBase() throws IOException {
        write("made/history/1/" + FILE, "a: 1;b: 1");
        write("made/history/2/" + FILE, "a: 2;b: 1");
        write("made/history/3/" + FILE, "a: 1;b: 3");
        write("here/editions", "3\t1\t%1$s;2\t1\t%1$s;1\t\t%1$s".formatted(FILE));

        String base = run("""
                SETTINGS[BOLABADEN_STATE]=$WORK
                write_base $FILE '1 2 3' '1 2 3' $WORK/base/$FILE $WORK/none; cat $WORK/base/$FILE
                """);

        assertThat(base.lines()).containsExactly("a: 2", "b: 3");
    }

    @Test
    void onlyTheSharedLinesAndTheFilesThatTheyNameLeaveTheNode() throws IOException {
        write(
                "etc/watcher.yaml",
                "api: token_file: secrets/api_token;api: tls: key_file: own.pem;dns: key_file: /etc/bolabaden/secrets/dns");
        write(
                "etc/haproxy/base.cfg",
                "listen a # this node only; bind :1 crt /etc/haproxy/a.pem;listen b; bind :2 crt /etc/haproxy/certs/");
        write("etc/traefik/traefik.yml", "file: {directory: /etc/traefik/dynamic} # /etc/traefik/unused");
        write("etc/" + FILE, "basicAuth: {usersFile: /etc/traefik/users}");
        write("etc/traefik/dynamic/own.yaml", "# this node only;usersFile: /etc/traefik/unused");
        for (String file : List.of(
                "secrets/api_token",
                "secrets/dns",
                "secrets/ca.key",
                "own.pem",
                "haproxy/a.pem",
                "haproxy/certs/b.pem",
                "traefik/unused",
                "traefik/users",
                "traefik/dynamic/bolabaden-api.yaml")) {
            write("etc/" + file, "secret");
        }

        String shared = run(
                "ROOT=$WORK SETTINGS=([PROFILES]=edge [BOLABADEN_ETC]=$WORK/etc); copy_shared_files $WORK/next; files_in $WORK/next");

        assertThat(shared.lines())
                .containsOnly(
                        "watcher.yaml",
                        "secrets/dns",
                        "haproxy/base.cfg",
                        "haproxy/certs/b.pem",
                        "traefik/traefik.yml",
                        FILE,
                        "traefik/users");
    }
}
