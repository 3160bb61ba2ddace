package org.bolabaden.outrider.deployment;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;
import org.bolabaden.outrider.acceptance.FloatingAddress;
import org.bolabaden.outrider.deployment.ManualPage.Example;
import org.bolabaden.outrider.endtoend.rig.TypedCommand;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** An edit of the manual that takes an example away from a slow test fails here, and not an hour later. */
class ManualSectionTest {
    @ParameterizedTest
    @EnumSource
    void theSectionHasTheBlocksThatItsTestsType(ManualSection section) {
        assertThat(section.examples())
                .map(example -> example.language().replaceFirst(" .*", ""))
                .isEqualTo(section.expectedLanguages());
    }

    @Test
    void everyOutputThatTheManualShowsForANodeIsInATypedSection() throws IOException {
        List<Example> typed = Stream.of(ManualSection.values())
                .flatMap(section -> section.examples().stream())
                .toList();

        assertThat(ManualPage.all())
                .flatMap(ManualPage::examples)
                .filteredOn(example -> !TypedCommand.of(example.text()).isEmpty())
                .isNotEmpty()
                .allMatch(typed::contains);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3})
    void theManualHasAKeepalivedFileForEachNode(int node) throws IOException {
        assertThat(FloatingAddress.configuration(node, "lan0", "192.0.2.10")).contains("interface lan0", "192.0.2.10");
    }
}
