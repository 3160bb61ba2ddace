package org.bolabaden.outrider.cli.edit.merge;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.bolabaden.outrider.cli.edit.merge.Texts.files;
import static org.bolabaden.outrider.cli.edit.merge.Texts.text;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HistoryTest {
    private static final String FILE = "traefik/dynamic/a.yaml";

    /** 2 and 3 were made side by side, 4 was forced over 2, and 5 is a deletion. */
    private static final List<Edition> INDEX =
            Edition.parse("5\t3 2\t%1$s\n4\t1\t%1$s\n3\t1\t%1$s\n2\t1\t%1$s\n1\t\t%1$s\n".formatted(FILE));

    private static final Map<String, String> TEXTS =
            Map.of("1", "a: 1;b: 1", "2", "a: 2;b: 1", "3", "a: 1;b: 3", "4", "a: 4;b: 1");

    private static History knowing(String names) {
        return History.of(
                INDEX.stream().filter(edition -> names.contains(edition.name())).toList(),
                edition -> Optional.ofNullable(TEXTS.get(edition.name())).map(Texts::text));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            # this node | the other node | base
            1 2         | ''             | installed
            1 2         | 1              | a: 1;b: 1
            1 2         | 1 3            | a: 1;b: 1
            1 2         | 2              | a: 2;b: 1
            1 2 3       | 1 2 3          | a: 2;b: 3
            1 2 3 5     | 1 2 3          | a: 2;b: 3
            1 2 4       | 1 2 4          | a: 4;b: 1
            1 2 3 5     | 5              |
            """)
    void theBaseIsTheMergeOfTheNewestEditionsThatBothKnow(String here, String other, String base) {
        assertThat(knowing(here).sharedWith(knowing(other).index(), Map.of(FILE, text("installed"))))
                .isEqualTo(files(FILE, base));
    }

    @Test
    void anIndexIsWrittenAsItIsRead() {
        assertThat(Edition.parse(Edition.index(INDEX))).isEqualTo(INDEX);
        assertThatIllegalArgumentException()
                .isThrownBy(() -> Edition.parse("5\t3\n"))
                .withMessageContaining("made/history/index has the damaged line '5\t3'");
    }

    @Test
    void aNewNameSortsAfterAllKnownOnes() {
        assertThat(Edition.nameAfter(Edition.parse("00000009-ff\t\ta\n00000010-00\t\tb\n"), "0123456789"))
                .isEqualTo("00000011-01234567");
    }
}
