package org.bolabaden.outrider.acceptance;

import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** Compares the acknowledged writes with the data of the current Redis primary. */
final class RequestLog {
    private final TestCluster stage;

    RequestLog(TestCluster stage) {
        this.stage = stage;
    }

    /** How many of these were acknowledged and are gone. */
    long lost(List<Request> requests) {
        Set<Long> missing = new TreeSet<>(requests.stream()
                .filter(request -> request.isWrite() && !request.failed())
                .map(request -> Long.parseLong(request.asked().substring("redis:".length())))
                .toList());
        if (missing.isEmpty()) {
            return 0;
        }
        String first = missing.stream().findFirst().orElseThrow().toString();
        stage.redis(stage.primary().address(), Node.REDIS, "ZRANGEBYSCORE", "writes", first, "+inf")
                .lines()
                .map(Long::parseLong)
                .forEach(missing::remove);
        return missing.size();
    }
}
