package org.bolabaden.outrider.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Which commands are built for a command line. */
class OutriderCommandTest {

    private static Set<String> built(String... args) {
        return new OutriderCommand().line(args).getSubcommands().keySet();
    }

    @Test
    void eachCommandButCompletionAndHelpIsBuiltAlone() {
        assertThat(built())
                .filteredOn(name -> !name.equals("completion") && !name.equals("help"))
                .isNotEmpty()
                .allSatisfy(name -> assertThat(built(name, "--help")).containsExactly(name));
    }

    @Test
    void aDirectoryMayComeFirstAndIsNotTakenForACommand() {
        assertThat(built("--config", "lint", "status", "--live")).containsExactly("status");
    }

    @ParameterizedTest
    @ValueSource(strings = {"completion", "help", "--help", "stauts", "--config"})
    void whatListsOrSuggestsCommandsHasThemAll(String word) {
        assertThat(built(word)).isEqualTo(built()).hasSizeGreaterThan(1);
    }

    @Test
    void aWordThatBeginsWithAnAtSignIsAWord() {
        assertThat(new OutriderCommand()
                        .line()
                        .parseArgs("drain", "shop", "--reason", "@pom.xml")
                        .subcommand()
                        .matchedOptionValue("--reason", ""))
                .isEqualTo("@pom.xml");
    }
}
