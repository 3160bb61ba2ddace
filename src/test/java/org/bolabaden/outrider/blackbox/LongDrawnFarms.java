package org.bolabaden.outrider.blackbox;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.DoubleSupplier;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.haproxy.HaproxyVersion;
import org.bolabaden.outrider.core.health.weights.Farm;
import org.bolabaden.outrider.core.health.weights.FarmRun;
import org.bolabaden.outrider.endtoend.rig.HttpMessage;
import org.bolabaden.outrider.endtoend.rig.QueuedApplication;
import org.bolabaden.outrider.endtoend.rig.WebServer;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Gives some of the simulation's farms to a real HAProxy, with and without Outrider. It needs a quiet machine. */
@Execution(ExecutionMode.CONCURRENT)
class LongDrawnFarms {
    @TempDir
    Path directory;

    /**
     * The first draws with a fault at some of the servers that one test process can serve on time, and that a single
     * HAProxy balances.
     */
    static LongStream seeds() {
        return LongStream.range(0, 10_000)
                .filter(seed -> {
                    Farm farm = Farm.drawn(seed);
                    return farm.fault().servers() > 0
                            && farm.fault().servers() < farm.servers()
                            && farm.balancers() == 1
                            && farm.rate() > 45
                            && farm.rate() < 130
                            && farm.page() > 0.03;
                })
                .limit(4);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void theSimulationAgreesWithHaproxy(long seed) throws IOException {
        Farm farm = Farm.drawn(seed);
        List<Farm.Request> requests = farm.requests(seed);
        AtomicLong began = new AtomicLong();
        DoubleSupplier clock = () -> (System.nanoTime() - began.get()) / 1e9;
        try (WrittenPool alone = pool(farm, requests, clock);
                WrittenPool managed = pool(farm, requests, clock)) {
            managed.manage(directory, "elsewhere", "");
            began.set(System.nanoTime());
            List<CompletableFuture<Double>> runs = Stream.of(alone, managed)
                    .map(pool -> CompletableFuture.supplyAsync(
                            () -> cost(pool, farm, requests, clock), Thread::startVirtualThread))
                    .toList();
            double[] real = runs.stream().mapToDouble(CompletableFuture::join).toArray();
            double[] simulated = {
                FarmRun.alone(farm, seed).cost(), FarmRun.managed(farm, seed).cost()
            };
            System.out.printf(
                    "seed %d: alone %.3f s (simulated %.3f), steered %.3f s (simulated %.3f), %s%n",
                    seed, real[0], simulated[0], real[1], simulated[1], farm);

            assertThat(List.of(real[0] / simulated[0], real[1] / simulated[1]))
                    .allMatch(ratio -> ratio > 0.75 && ratio < 1.33);
        }
    }

    private static WrittenPool pool(Farm farm, List<Farm.Request> requests, DoubleSupplier clock) throws IOException {
        return new WrittenPool(
                HaproxyVersion.V2_6,
                farm.leastconn() ? "leastconn" : "roundrobin",
                IntStream.range(0, farm.servers())
                        .mapToObj(server -> application(farm, server, requests, clock))
                        .toList());
    }

    private static WebServer.Handler application(
            Farm farm, int server, List<Farm.Request> requests, DoubleSupplier clock) {
        QueuedApplication queue = new QueuedApplication("", farm.workers(), Duration.ZERO);
        return (message, connection) -> {
            if (!message.path().matches("/[0-9]+")) {
                return queue.answer(message, connection);
            }
            Farm.Request request = requests.get(Integer.parseInt(message.path().substring(1)));
            queue.work(() -> seconds(farm.cost(request, server, clock.getAsDouble())));
            return HttpMessage.answer(farm.fails(request, server, clock.getAsDouble()) ? 500 : 200, Map.of(), "served");
        };
    }

    private static double cost(WrittenPool pool, Farm farm, List<Farm.Request> requests, DoubleSupplier clock) {
        List<CompletableFuture<Double>> costs = new ArrayList<>();
        for (int number = 0; number < requests.size(); number++) {
            double at = requests.get(number).at();
            String path = "/" + number;
            QueuedApplication.sleep(seconds(at - clock.getAsDouble()));
            CompletableFuture<Double> cost = CompletableFuture.supplyAsync(
                    () -> pool.request(path).equals("served") ? clock.getAsDouble() - at : FarmRun.TIMEOUT,
                    Thread::startVirtualThread);
            if (at >= farm.fault().from()) {
                costs.add(cost.completeOnTimeout(FarmRun.TIMEOUT, (long) FarmRun.TIMEOUT, TimeUnit.SECONDS));
            }
        }
        return costs.stream().mapToDouble(CompletableFuture::join).average().orElseThrow();
    }

    private static Duration seconds(double seconds) {
        return Duration.ofNanos((long) (seconds * 1e9));
    }
}
