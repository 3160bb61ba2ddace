package org.bolabaden.outrider.features.outputs.haproxy.reload;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Set;
import org.junit.jupiter.api.Test;

class ProxySectionNamesTest {
    @Test
    void sectionsAreFoundWithTheirKind() {
        Set<String> names = ProxySectionNames.defined("""
            global
              stats socket /run/s
            defaults outrider:tcp
              mode tcp
            # frontend commented
            frontend fe:redis-main from outrider:tcp
              bind :6379
            \tbackend   redis-main from outrider:tcp # the primary
              server backend 127.0.0.1:1
            listen both
              bind :81
            """);

        assertThat(names)
                .containsExactly("frontend both", "frontend fe:redis-main", "backend both", "backend redis-main");
    }

    @Test
    void whatHaproxyMayLeaveOutIsNotExpected() {
        Set<String> names = ProxySectionNames.defined("""
            .if feature(OPENSSL)
            frontend tls
            .endif
            listen off
              disabled
            backend on
            peers mine
              disabled
            backend "${NAME}"
            """);

        assertThat(names).containsExactly("backend on");
    }

    @Test
    void aWorkersTableTellsWhatItRuns() throws Exception {
        Set<String> running = ProxySectionNames.running("""
            # pxname,svname,type,
            in,FRONTEND,0,
            redis-main,BACKEND,1,
            """.lines().toList());

        assertThat(running).isEqualTo(ProxySectionNames.defined("frontend in\nbackend redis-main\n"));
    }
}
