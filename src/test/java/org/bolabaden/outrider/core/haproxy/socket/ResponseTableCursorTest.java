package org.bolabaden.outrider.core.haproxy.socket;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import java.lang.management.ManagementFactory;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ResponseTableCursorTest {
    @Test
    void cellsAreFoundByTheirColumnsInAnyOrder() throws UnreadableReplyException {
        ResponseTableCursor row = ResponseTableCursor.before(
                List.of("# name,said,count,", "web,\"one, two\",42,", "short", "db,,x,"), ',', "name", "count");

        assertThat(row.next()).isTrue();
        assertThat(row.number("count")).isEqualTo(42);
        assertThat(row.text("said")).isEqualTo("one, two");
        assertThat(row.text("of a later release")).isEmpty();
        assertThat(row.next()).isTrue();
        assertThat(row.text("name")).isEqualTo("short");
        assertThat(row.has("said")).isFalse();
        assertThat(row.number("count")).isZero();
        assertThat(row.next()).isTrue();
        assertThat(row.number("count")).isZero();
        assertThat(row.text("name")).isEqualTo("db");
        assertThat(row.next()).isFalse();
    }

    @Test
    void theStatisticsOfTheLargestRegistryTakeLessThanFiftyMegabytesToRead() throws UnreadableReplyException {
        String others =
                IntStream.range(0, 200).mapToObj(column -> ",c" + column).collect(Collectors.joining());
        StringBuilder table = new StringBuilder("# pxname,svname,bck,stot,status,weight" + others + ",type\n");
        for (int server = 0; server < 30_000; server++) {
            table.append("s%d,n%d:80,0,7,UP,100%s,2\n".formatted(server / 3, server % 3, ",0".repeat(200)));
        }
        List<String> response = table.toString().lines().toList();
        ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        long before = threads.getCurrentThreadAllocatedBytes();

        assertThat(ProxyStats.parse(response).size()).isEqualTo(30_000);

        assertThat(threads.getCurrentThreadAllocatedBytes() - before).isLessThan(50_000_000);
    }
}
