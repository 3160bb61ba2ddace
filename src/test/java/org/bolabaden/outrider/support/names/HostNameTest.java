package org.bolabaden.outrider.support.names;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Random;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class HostNameTest {

    private static final String LABEL = "\\w([\\w-]{0,61}\\w)?";
    private static final Pattern NAME = Pattern.compile("(?![0-9.]*$)(?=.{1,253}$)" + LABEL + "(\\." + LABEL + ")*");
    private static final Pattern IPV4 = Pattern.compile("((25[0-5]|2[0-4][0-9]|1?[0-9]{1,2})(\\.(?!$)|$)){4}");
    private static final List<String> PARTS = List.of(
            "0",
            "07",
            "010",
            "199",
            "255",
            "256",
            "1000",
            "",
            "a-z",
            "-a",
            "Z-",
            "_",
            "é",
            "a\n",
            "[",
            "a".repeat(61),
            "a".repeat(63),
            "a".repeat(64));

    @Test
    void namesAndAddressesAreThoseOfTheirGrammar() {
        Random random = new Random(1);
        for (int i = 0; i < 50_000; i++) {
            String host = random.ints(random.nextInt(1, 6), 0, PARTS.size())
                    .mapToObj(PARTS::get)
                    .collect(Collectors.joining("."));
            boolean address = IPV4.matcher(host).matches();

            assertThat(HostName.isAddress(host)).as(host).isEqualTo(address);
            assertThat(HostName.isValid(host))
                    .as(host)
                    .isEqualTo(address || NAME.matcher(host).matches());
        }
    }
}
