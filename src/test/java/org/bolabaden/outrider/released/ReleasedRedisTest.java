package org.bolabaden.outrider.released;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.bolabaden.outrider.blackbox.Debian;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Redis 8 opens the files that Redis 7.4 and its Sentinel wrote on a node of 0.8.0, after one failover. */
@Tag("slow")
class ReleasedRedisTest {
    @ParameterizedTest
    @CsvSource({"yes, dump.rdb", "no, appendonlydir"})
    void theDataTheUsersAndThePrimaryAreKept(String appendOnly, String unread, @TempDir Path node) throws IOException {
        Debian.needRoot();
        Path programs = Debian.cache().resolve("redis/8.6/bin");
        assumeTrue(Files.exists(programs), "Redis 8 is absent: run .ci/redis");
        Released.copyOf(Released.release("b64fe6d").resolve("redis"), node);

        String said = Debian.succeed(
                60,
                "unshare",
                "--net",
                "--pid",
                "--kill-child",
                "sh",
                "-ec",
                """
                cd "$0"; PATH=$1:$PATH; ip link set lo up
                rm -r "redis/$3"; sed -i "s|^dir .*|dir $0/redis|" */*.conf
                redis-server redis/redis.conf --appendonly "$2" &
                redis-sentinel sentinel/sentinel.conf &
                shop() { redis-cli -p 6380 --user shop --pass shop --no-auth-warning --csv "$@"; }
                until shop get greeting | grep hello && redis-cli -p 26379 ping; do sleep 0.1; done
                shop hexpiretime session fields 2 user token
                shop xpending jobs workers
                shop lrange queue 0 -1
                redis-cli -p 26379 --csv sentinel master redis-main
                """,
                node.toString(),
                programs.toString(),
                appendOnly,
                unread);

        assertThat(said)
                .contains("-1,4102444800", "1,\"1-1\",\"1-1\",\"one\",\"1\"", "\"first\",\"second\"")
                .contains("\"ip\",\"127.0.0.1\"", "\"config-epoch\",\"1\"", "\"num-other-sentinels\",\"1\"");
    }
}
