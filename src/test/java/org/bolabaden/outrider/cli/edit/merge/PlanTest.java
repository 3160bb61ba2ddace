package org.bolabaden.outrider.cli.edit.merge;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bolabaden.outrider.cli.edit.merge.Texts.files;
import static org.bolabaden.outrider.cli.edit.merge.Texts.text;

import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What {@code outrider apply} makes of another node's file. */
class PlanTest {
    private static final String FILE = "traefik/dynamic/a.yaml";

    private static String actions(Plan plan) {
        return plan.steps().stream().map(step -> step.line().split(" ", 2)[0]).collect(Collectors.joining(" "));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            # base       | this node      | the other node           | overwrite | plan        | its file afterwards
                         | a: 1           |                          | false     | add         | a: 1
            a: 1         |                | a: 1                     | false     | remove      |
            a: 1         |                | a: 2                     | false     | conflict    | a: 2
            a: 1         | a: 1           |                          | false     | keep        |
            a: 1         | a: 1           | ''                       | false     | keep        | ''
            a: 1         | ''             | a: 1                     | false     | change      | ''
            a: 1         | a: 1           | a: 2                     | false     | keep        | a: 2
            a: 1         | a: 1           | a: 2                     | true      | change      | a: 1
                         |                | a: 2                     | true      | remove      |
            a: 1         | a: 3           | a: 2                     | false     | conflict    | a: 2
                         | a: 3           | a: 2                     | false     | conflict    | a: 2
            a: 1         | a: 1;b: 1      | b: 2;a: 1                | false     | conflict    | b: 2;a: 1
            a: 1         | a: 1;b: 1;c: 1 | a: 1;d: 1;c: 1           | false     | change keep | a: 1;b: 1;c: 1;d: 1
            a:; b; c     | a:; x; c       | a:; b; y                 | false     | change keep | a:; x; y
            '#b;a: 1'    | '#o;a: 3'      | '#t;a: 1'                | false     | change keep | '#t;a: 3'
            {{a}};{{b}}  | {{a}};{{b}};c  | x;{{a}};{{b}}            | false     | change keep | x;{{a}};{{b}};c
            a: 1         | a: 3           | a: 2;b: # this node only | true      | change keep | a: 3;b: # this node only
            a: 1         | a: 3           | '# this node only;a: 2'  | true      | ''          | '# this node only;a: 2'
            """)
    void theOtherNodesEditsStayUnlessTheyAreOverwritten(
            String base, String ours, String theirs, boolean overwrite, String actions, String result) {
        Plan plan =
                Plan.of(files(FILE, theirs), files(FILE, base), files(FILE, ours), overwrite ? Set.of(FILE) : Set.of());

        assertThat(actions(plan)).isEqualTo(actions);
        assertThat(plan.merged()).isEqualTo(files(FILE, result));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            # base | this node | the other node | plan     | its file afterwards
                   | new       |                | add      | new
                   | new       | ''             | change   | new
                   | new       | ;              | change   | new
                   | new       | own            | conflict | own
            old    | new       | old            | change   | new
            old    | old       |                | keep     |
            old    | old       | ''             | keep     | ''
            old    | new       |                | conflict |
            old    |           | old            | ''       | old
            a;b;c  | x;b;c     | a;b;y          | conflict | a;b;y
            """)
    void aSecretIsReplacedAsAWholeAndStaysDeletedOrEmptied(
            String base, String ours, String theirs, String actions, String result) {
        Map<String, String> checksum =
                base == null ? Map.of() : Map.of("users", SharedFiles.asEdition("users", text(base)));

        Plan plan = Plan.of(files("users", theirs), checksum, files("users", ours), Set.of());

        assertThat(actions(plan)).isEqualTo(actions);
        assertThat(plan.merged()).isEqualTo(files("users", result));
    }
}
