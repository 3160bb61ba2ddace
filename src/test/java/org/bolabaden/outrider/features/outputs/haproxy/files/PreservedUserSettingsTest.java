package org.bolabaden.outrider.features.outputs.haproxy.files;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.bolabaden.outrider.features.outputs.render.check.PreviousOutput;
import org.bolabaden.outrider.features.outputs.render.model.HaproxyModel;
import org.bolabaden.outrider.features.outputs.render.model.PreservedConfigModel;
import org.bolabaden.outrider.features.outputs.render.model.TestModels;
import org.junit.jupiter.api.Test;

/** What of a user's haproxy.cfg lives on in the file that replaces it. */
class PreservedUserSettingsTest {
    private static final String DEBIAN = """
        # of the package
        global
        \tlog /dev/log local0
        \tchroot /var/lib/haproxy
        \tstats socket /run/haproxy/admin.sock mode 660 group ops level operator
        \tstats socket ipv4@127.0.0.1:9999 level user
        \tuser haproxy
        \tdaemon

        resolvers docker
          nameserver dns 127.0.0.11:53

        defaults
        \tlog\tglobal
        \ttimeout client 50s
        \terrorfile 503 /etc/haproxy/errors/503.http

        """;
    private static final String HEADER =
            "# Rendered by Outrider from the tcp services\n\nglobal\n  hard-stop-after 30m\n";

    private final HaproxyModel first = TestModels.haproxy(true, "/run/haproxy/admin.sock", "/run/m.sock", ":80", "");
    private final HaproxyModel second = TestModels.haproxy(false, "/run/haproxy/admin.sock", "", ":80", "");

    @Test
    void settingsOfAReplacedFileStandBeforeOursAndItsDefaultsBehind() {
        PreservedConfigModel kept = of(first, Optional.of(DEBIAN));

        assertThat(kept.settings()).isEqualTo("""
            # Yours: Outrider keeps these lines as they are; change them here.
            global
            \tlog /dev/log local0
            \tchroot /var/lib/haproxy
            \tstats socket /run/haproxy/admin.sock mode 660 group ops level admin expose-fd listeners
            \tstats socket ipv4@127.0.0.1:9999 level user
            \tuser haproxy
            resolvers docker
              nameserver dns 127.0.0.11:53
            # End of yours.\
            """);
        assertThat(kept.defaults())
                .contains("defaults\n\tlog\tglobal\n", "503.http\n# End")
                .doesNotContain("user");
        assertThat(kept.socket()).isTrue();
        assertThat(kept.logs()).isTrue();
    }

    @Test
    void theUsersPartOfOurFileIsCarriedOverWordForWord() {
        PreservedConfigModel kept = of(first, Optional.of(DEBIAN));
        String file = HEADER + "\n" + kept.settings() + "\n\ndefaults outrider:tcp\n\n" + kept.defaults() + "\n";
        String edited = file.replace("global\n\tlog /dev/log", "  # mine\n  nbthread 2\nglobal\n\tlog /dev/log");

        assertThat(of(first, Optional.of(file))).isEqualTo(kept);
        assertThat(of(first, Optional.of(edited)).settings())
                .contains("change them here.\n  # mine\n  nbthread 2\nglobal");
        assertThat(PreservedUserSettings.sameOutside(file, edited)).isTrue();
        assertThat(PreservedUserSettings.sameOutside(file, edited.replace("30m", "1m")))
                .isFalse();
        assertThat(PreservedUserSettings.sameOutside(HEADER, HEADER))
                .as("no such part")
                .isFalse();
    }

    @Test
    void whatServesClientsIsNoSettingAndNeitherIsOurOwn() {
        String text = "global\n"
                + " user x\n"
                + "frontend a\n"
                + " bind :1\n"
                + "listen b\n"
                + "defaults outrider:tcp\n"
                + " mode tcp\n"
                + "cache outrider-600\n";

        assertThat(of(second, Optional.of(text)))
                .isEqualTo(new PreservedConfigModel(
                        PreservedUserSettings.BEGIN + "\nglobal\n user x\n" + PreservedUserSettings.END,
                        "",
                        false,
                        false));
    }

    @Test
    void aFileOfAnEarlierReleaseGetsBackWhatTheOneBeforeItHad() {
        assertThat(of(first, Optional.of(HEADER), HEADER, DEBIAN).settings()).contains("\tuser haproxy\n");
        assertThat(of(first, Optional.of(HEADER), HEADER).settings())
                .as("it goes on as it runs")
                .isEqualTo(PreservedUserSettings.BEGIN + "\n" + PreservedUserSettings.END);
    }

    @Test
    void aFileThatIsGoneIsWrittenWithWhatItHadAndANewOneWithTheStandard() {
        String ours = HEADER + "\n" + PreservedUserSettings.BEGIN + "\nglobal\n  maxconn 9\n"
                + PreservedUserSettings.END + "\n";

        assertThat(of(first, Optional.empty(), ours, DEBIAN).settings())
                .contains("maxconn 9")
                .doesNotContain("chroot");
        assertThat(of(first, Optional.empty()).settings()).contains("\nglobal\n  user standard\n");
        assertThat(of(second, Optional.of(HEADER))).isEqualTo(PreservedConfigModel.NOTHING);
        assertThat(of(second, Optional.empty())).as("the first one says it").isEqualTo(PreservedConfigModel.NOTHING);
    }

    private static PreservedConfigModel of(HaproxyModel haproxy, Optional<String> file, String... kept) {
        return PreservedUserSettings.of(
                new PreviousOutput("", Path.of("/etc/haproxy/haproxy.cfg"), file, () -> List.of(kept), false),
                haproxy,
                "global\n  user standard\n");
    }
}
