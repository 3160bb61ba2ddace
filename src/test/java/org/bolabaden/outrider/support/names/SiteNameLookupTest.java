package org.bolabaden.outrider.support.names;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SiteNameLookupTest {

    @ParameterizedTest
    @CsvSource({
        "example.org, example.org.",
        "old.example.org, old.example.org.",
        "wiki.example.org, wiki.example.org",
        "nas, nas",
        "192.0.2.1, 192.0.2.1"
    })
    void aFullNameIsAskedWithoutTheSearchListUnlessTheHostsFileHasIt(
            String host, String expected, @TempDir Path directory) throws Exception {
        Path hosts = Files.writeString(directory.resolve("hosts"), "192.0.2.7\tWiki.example.org # old.example.org\n");
        List<String> asked = new ArrayList<>();
        HostResolver.Lookup resolver = name -> {
            asked.add(name);
            return List.of(InetAddress.getLoopbackAddress());
        };

        new SiteNameLookup(resolver, hosts).of(host);

        assertThat(asked).containsExactly(expected);
    }
}
