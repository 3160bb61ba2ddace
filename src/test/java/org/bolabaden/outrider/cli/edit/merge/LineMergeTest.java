package org.bolabaden.outrider.cli.edit.merge;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bolabaden.outrider.cli.edit.merge.Texts.text;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LineMergeTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            # base      | the owner's      | the new version | merged
            a;b;c       | x;b;c            | a;b;y           | x;b;y
            a;b         | x;b              | a;y             | x;y
            a;b;c       | a;c              | a;b             | a
            a;b;c       | a;x;c            | a;x;c;d         | a;x;c;d
            a;b         | a;x;b            | a;x;b;c         | a;x;b;c
            a;b         | a;x;b            | a;y;b           | a;x;y;b
            a;b         | x;a;b            | y;b             | x;y;b
            ''          | x                | y               | x;y
            a:; b       | a:; b; c;d:; e   | a:; b; f        | a:; b; c; f;d:; e
            a:; b       | 'a:; b;# c; c'   | a:; b; f        | 'a:; b;# c; c; f'
            """)
    void changesOfDifferentLinesAreAllKept(String base, String yours, String next, String merged) {
        assertThat(new LineMerge(text(yours), text(base), text(next)).text()).hasValue(text(merged));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            # base  | the owner's | the new version
            a;b;c   | a;x;c       | a;y;c
            a;b;c   | a;c         | a;y;c
            a;b;c;d | a;d         | a;b;x;c;d
            a;b;c;d | a;b;x;c;d   | a;y;d
            a;b;c;d | x;c;d       | a;x;d
            a:; b   | a:; x;c:    | a:; b; d
            """)
    void changesOfOnePlaceConflict(String base, String yours, String next) {
        assertThat(new LineMerge(text(yours), text(base), text(next)).text()).isEmpty();
    }

    @Test
    void aConflictHasBothVersionsOfItsLinesAlone() {
        assertThat(new LineMerge(text("z;b;x"), text("a;b;c"), text("a;b;y")).conflicts())
                .containsExactly(new LineMerge.Conflict(List.of("x"), List.of("y")));
    }
}
