package org.bolabaden.outrider.core.haproxy.socket;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.channels.Pipe;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import org.junit.jupiter.api.Test;

class ReusedSelectorTest {
    @Test
    void aChannelIsReleasedAtTheEndOfItsExchange() throws IOException {
        Pipe pipe = Pipe.open();
        try (Pipe.SourceChannel source = pipe.source();
                Pipe.SinkChannel _ = pipe.sink()) {
            try (ReusedSelector selector = ReusedSelector.take()) {
                selector.register(source.configureBlocking(false), SelectionKey.OP_READ);
            }

            assertThat(source.isRegistered()).isFalse();
        }
    }

    @Test
    void twoExchangesAtOnceHaveTheirOwnSelectors() throws IOException {
        ReusedSelector.take().close();
        Pipe pipe = Pipe.open();
        try (Pipe.SourceChannel source = pipe.source();
                Pipe.SinkChannel sink = pipe.sink();
                ReusedSelector one = ReusedSelector.take();
                ReusedSelector other = ReusedSelector.take()) {
            Selector first = one.register(source.configureBlocking(false), 0).selector();

            assertThat(other.register(sink.configureBlocking(false), 0).selector())
                    .isNotSameAs(first);
        }
    }
}
