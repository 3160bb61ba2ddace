package org.bolabaden.outrider.core.haproxy.cfg;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SwitchableBackendsTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        default_backend blue                                                                      | green
        default_backend blue; use_backend green if { path_beg /new }                              | ''
        use_backend %[str(active),map(colours.map)]                                               | blue green
        default_backend blue; use_backend green if { var(proc.colour) -m str green }              | blue green
        default_backend blue; acl on str(active),map(colours.map) green; use_backend green if !on | blue green
        http-request set-var(txn.to) str(a),map(m); use_backend green if { var(txn.to) -m str green } | blue green
        http-request set-var(txn.host) hdr(host); use_backend green if { var(txn.host) -m reg e$ } | blue
        default_backend blue; http-request lua.auth-request green /verify                         | ''
        """)
    void aBackendMayGetNoClientIfNoRuleNamesItOrItsRuleCanBeSwitched(String rules, String expected) {
        String file = "frontend in\n" + rules.replace(';', '\n') + "\nbackend blue\nbackend green\nlisten own\n";

        assertThat(String.join(" ", new TreeSet<>(SwitchableBackends.of(file)))).isEqualTo(expected);
    }

    @Test
    void aFileWithoutFrontendsTellsNothing() {
        assertThat(SwitchableBackends.of("backend blue\n")).isEmpty();
    }
}
