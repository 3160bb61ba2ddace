package org.bolabaden.outrider.core.health.probe.engine;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLContext;
import org.bolabaden.outrider.core.config.Backend;
import org.bolabaden.outrider.core.config.OutboundAddressPolicy;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.core.health.probe.FailureReason;
import org.bolabaden.outrider.core.health.probe.ProbeListener;
import org.bolabaden.outrider.core.health.probe.ProbeResult;
import org.bolabaden.outrider.core.health.probe.ProbeSettings;
import org.bolabaden.outrider.support.events.Event;
import org.bolabaden.outrider.support.process.FreePorts;

/** An engine that remembers results and events. */
public final class EngineFixture implements AutoCloseable {
    final Results results = new Results();
    final List<Event> events = new CopyOnWriteArrayList<>();
    final ProbeEngine engine;

    private EngineFixture(int maxConcurrent, SSLContext trust, BlockingHostNameResolver names, ProbeListener listener) {
        ProbeSettings settings = new ProbeSettings(
                maxConcurrent,
                "outrider/test",
                () -> trust,
                name -> name.value().contains("."),
                new NodeName("here"),
                OutboundAddressPolicy.ANY);
        engine = ProbeEngine.start(settings, listener == null ? results : listener, events::add, names);
    }

    static EngineFixture start() {
        return start(1024);
    }

    static EngineFixture start(int maxConcurrent) {
        return new EngineFixture(maxConcurrent, null, EngineFixture::noNames, null);
    }

    static EngineFixture trusting(SSLContext trust) {
        return new EngineFixture(1024, trust, EngineFixture::noNames, null);
    }

    static EngineFixture resolving(BlockingHostNameResolver names) {
        return new EngineFixture(1024, null, names, null);
    }

    static EngineFixture resolving(int maxConcurrent, BlockingHostNameResolver names) {
        return new EngineFixture(maxConcurrent, null, names, null);
    }

    static EngineFixture telling(ProbeListener listener) {
        return new EngineFixture(1024, null, EngineFixture::noNames, listener);
    }

    /** Checks once; waits for the result. */
    ProbeResult check(Backends backend) throws Exception {
        return engine.probeOnce(backend.build()).toCompletableFuture().get(20, TimeUnit.SECONDS);
    }

    /** Checks once; the reason of the failure, or "passed". */
    String outcome(Backends backend) throws Exception {
        return check(backend).failure().map(FailureReason::toString).orElse("passed");
    }

    void replace(Backend... backends) {
        engine.replace(List.of(backends));
    }

    /** Returns a closed port of 127.0.0.1. */
    public static int closedPort() {
        return FreePorts.next();
    }

    @Override
    public void close() {
        engine.close();
    }

    private static List<InetAddress> noNames(String name) throws UnknownHostException {
        throw new UnknownHostException(name + ": Name or service not known");
    }
}
