package org.bolabaden.outrider.features.outputs.render.check;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import org.bolabaden.outrider.core.config.Templates;
import org.bolabaden.outrider.core.config.settings.NodeSettings.Template;
import org.junit.jupiter.api.Test;

class MissingExecutableCheckTest {
    private static final String PATH = "/nowhere:/usr/bin:/bin";

    @Test
    void aProgramThatIsNotHereIsNamedWithItsKeyAndOutput() {
        assertThat(missing(List.of("true"), List.of("reloaddd", "haproxy")))
                .singleElement()
                .asString()
                .contains("reload program", "/etc/proxy.cfg", "'reloaddd'", "templates[].reload");
        assertThat(missing(List.of("/bin/nobody"), List.of()))
                .singleElement()
                .asString()
                .contains("validate program", "'/bin/nobody'");
    }

    @Test
    void programsAreFoundOnThePathAndByTheirOwn() {
        assertThat(missing(List.of("true"), List.of("/bin/sh", "-c", "exit"))).isEmpty();
        assertThat(missing(List.of(), List.of())).isEmpty();
    }

    @Test
    void aMissingReloadOfTraefikIsToBeDeletedAndNotInstalled() {
        List<Template> templates = List.of(Templates.of(
                "builtin:traefik-http", Path.of("/etc/a.yaml"), List.of(), List.of("no-systemctl", "reload")));

        assertThat(MissingExecutableCheck.of(templates, PATH)).isEmpty();
        assertThat(MissingExecutableCheck.ofTraefik(templates, PATH))
                .singleElement()
                .asString()
                .contains("'no-systemctl'", "delete templates[].reload");
    }

    private static List<String> missing(List<String> validate, List<String> reload) {
        return MissingExecutableCheck.of(
                List.of(Templates.of("builtin:haproxy-tcp", Path.of("/etc/proxy.cfg"), validate, reload)), PATH);
    }
}
