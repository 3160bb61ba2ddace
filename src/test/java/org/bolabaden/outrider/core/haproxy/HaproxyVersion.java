package org.bolabaden.outrider.core.haproxy;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import org.bolabaden.outrider.blackbox.Debian;
import org.bolabaden.outrider.support.process.Programs;
import org.junit.jupiter.api.Assumptions;

/**
 * A HAProxy to test with. {@code .ci/haproxy-versions} puts them into the cache; one that is absent skips its tests,
 * except the oldest, which the tests need.
 */
public enum HaproxyVersion {
    V2_6("2.6"),
    V3_0("3.0"),
    V3_2("3.2"),
    V3_4("3.4");

    private final String number;

    HaproxyVersion(String number) {
        this.number = number;
    }

    static EnumSet<HaproxyVersion> chosen() {
        EnumSet<HaproxyVersion> usual = EnumSet.of(V2_6, V3_2);
        return Boolean.getBoolean("outrider.haproxy.others") ? EnumSet.complementOf(usual) : usual;
    }

    /** Returns the executable. If it is missing, the test is skipped; for 2.6 it fails. */
    public Path program() {
        Optional<Path> found = candidates().stream().filter(Files::isExecutable).findFirst();
        if (this != V2_6) {
            Assumptions.assumeTrue(found.isPresent(), "HAProxy " + number + " is absent: run .ci/haproxy-versions");
        }
        return found.orElseThrow(
                () -> new IllegalStateException("HAProxy 2.6 is absent: install the Debian package haproxy"));
    }

    private List<Path> candidates() {
        Path cached = cache().resolve(number).resolve("haproxy");
        return this == V2_6 ? List.of(cached, Programs.find("haproxy").orElse(cached)) : List.of(cached);
    }

    private static Path cache() {
        String property = System.getProperty("outrider.haproxy.versions");
        if (property != null) {
            return Path.of(property);
        }
        return Debian.cache().resolve("haproxy");
    }

    @Override
    public String toString() {
        return "HAProxy " + number;
    }
}
