package org.bolabaden.outrider.cli.edit;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PublishedDnsAddressEditorTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            10.8.0.1                                 | 198.51.100.14
            {static: ["2001:db8::1", 198.51.100.11]} | {static: ["198.51.100.14"]}
            {interface: eth0}                        | {interface: eth0}
            """)
    void noWrittenAddressStaysInDnsAndOtherKeysKeepTheirs(String before, String after) {
        String start = "api: {listen: '10.8.0.1:9180'}\ndns:\n  address: ";

        assertThat(PublishedDnsAddressEditor.set(start + before, "198.51.100.14"))
                .isEqualTo(start + after);
    }
}
