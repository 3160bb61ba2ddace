package org.bolabaden.outrider.cases;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The input of each case leads to the proxies' files and the overview that stand beside them. */
class CasesTest {
    private static final String UPDATE = "outrider.update-cases";

    static List<CaseFolder> cases() throws IOException {
        return CaseFolder.all();
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("cases")
    void theFactsLeadToTheExpectedFiles(CaseFolder folder) throws Exception {
        Map<String, String> made = new CaseFleet(folder).play();
        if (Boolean.getBoolean(UPDATE)) {
            folder.expect(made);
        }

        Map<String, String> expected = folder.expected();
        String remedy = "if the change is meant, run CasesTest with -D" + UPDATE + "=true, and read 'git diff'";
        assertThat(made.keySet()).as("the files of %s; %s", folder, remedy).isEqualTo(expected.keySet());
        made.forEach((name, text) ->
                assertThat(text).as("%s of %s; %s", name, folder, remedy).isEqualTo(expected.get(name)));
    }
}
