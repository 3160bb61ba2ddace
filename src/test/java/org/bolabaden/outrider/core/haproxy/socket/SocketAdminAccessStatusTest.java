package org.bolabaden.outrider.core.haproxy.socket;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchIOException;

import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SocketAdminAccessStatusTest {
    @ParameterizedTest
    @CsvSource({"The command line is too big for the buffer size., true", "'', false"})
    void onlyASocketThatSaysNothingCanMeanADeadHaproxy(String reply, boolean lives) {
        RuntimeSocket socket = new RuntimeSocket("admin.sock", _ -> reply);
        SocketAdminAccessStatus access = new SocketAdminAccessStatus(socket);

        access.failed(catchIOException(() -> ActualState.read(socket)));

        assertThat(access.fault().map(SocketMisconfiguration::type))
                .isEqualTo(Optional.of(SocketMisconfiguration.Type.UNREADABLE).filter(_ -> lives));
    }
}
