package org.bolabaden.outrider.cli.edit;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** In the table, a semicolon ends a line, and NODE is the line of a node. */
class ForwardedHeadersJoinTest {
    private static final String INSTALLERS = "forwardedHeaders:;  trustedIPs:;    NODE;";

    private static String file(String keys) {
        return "x: &cdn [a]\ny: &all {trustedIPs: [a]}\nentryPoints:\n  web:\n"
                + keys.replace("NODE", "- \"10.8.0.1\"  " + TrustedNodes.MARK)
                        .replace(';', '\n')
                        .indent(4)
                + "\n# The next key.\nping: {}\n";
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            # the owner's value                    | afterwards
            ';  trustedIPs:;  # IPv4;  - a'        | ';  trustedIPs:;  NODE;  # IPv4;  - a'
            ';  trustedIPs: [a, "b"]  # the CDN'   | ';  # the CDN;  trustedIPs:;    NODE;    - a;    - "b"'
            ';  trustedIPs: &own [;    a;  ]'      | ';  trustedIPs: &own;    NODE;    - a'
            ';   insecure: false'                  | ';   trustedIPs:;     NODE;   insecure: false'
            ' {connection: [x], trustedIPs: [a]}'  | ';  connection: [x];  trustedIPs:;    NODE;    - a'
            ''                                     | ';  trustedIPs:;    NODE'
            """)
    void theNodesMoveIntoTheOwnersListAboveOrBelow(String value, String afterwards) {
        String owners = "forwardedHeaders:" + value + ";";
        String joined = file("forwardedHeaders:" + afterwards);

        assertThat(ForwardedHeadersJoin.in(file(owners + INSTALLERS))).hasValue(joined);
        assertThat(ForwardedHeadersJoin.in(file(INSTALLERS + owners))).hasValue(joined);
        assertThat(ForwardedHeadersJoin.in(joined)).hasValue(joined);
    }

    @ParameterizedTest
    @ValueSource(strings = {" *all", ";  trustedIPs: *cdn", " {trustedIPs: *cdn}", ";  trustedIPs: a,b"})
    void aListThatIsNotWrittenOutIsLeftToTheOwner(String value) {
        assertThat(ForwardedHeadersJoin.in(file(INSTALLERS + "forwardedHeaders:" + value)))
                .isEmpty();
    }
}
