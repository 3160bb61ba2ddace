package org.bolabaden.outrider;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaCodeUnit;
import com.tngtech.archunit.core.domain.JavaMethod;
import com.tngtech.archunit.lang.syntax.ArchRuleDefinition;
import jakarta.ws.rs.Path;
import java.lang.annotation.Annotation;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.eclipse.microprofile.health.Liveness;
import org.eclipse.microprofile.health.Readiness;
import org.eclipse.microprofile.health.Startup;
import org.eclipse.microprofile.reactive.messaging.Channel;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eclipse.microprofile.reactive.messaging.Outgoing;
import org.junit.jupiter.api.Test;

/**
 * Each library under "Libraries" in docs/development/architecture.md does its work. Runs as a part of ArchitectureTest.
 */
abstract class LibraryRules {
    private static final String ROOT = "org.bolabaden.outrider.";

    private final JavaClasses classes;

    LibraryRules(JavaClasses classes) {
        this.classes = classes;
    }

    @Test
    void quarkusStartsAndStopsTheSidecarAndNoOtherCommand() {
        assertThat(usersOf("io.quarkus.runtime.Quarkus")).containsExactly("cli.everyday.RunCommand");
        assertThat(usersOf("io.quarkus.runtime.StartupEvent")).contains("core.sidecar.Sidecar");
        assertThat(usersOf("io.quarkus.runtime.ShutdownEvent")).contains("core.sidecar.Sidecar");
    }

    /**
     * An extension's package {@code runtime} is internal, but for the event by which an application adds its filters.
     */
    @Test
    void onlyOnePackageUsesTheInternalsOfVertxAndQuarkus() {
        ArchRuleDefinition.noClasses()
                .that()
                .resideOutsideOfPackage(ROOT + "support.internals")
                .should()
                .dependOnClassesThat()
                .haveNameMatching("io[.](vertx|quarkus)[.].*[.](impl|internal|runtime)[.](?!filters[.]Filters$).*")
                .check(classes);
    }

    @Test
    void resteasyServesTheApiAndNoRouteIsAddedBesideIt() {
        assertThat(paths()).anyMatch(path -> path.startsWith("/api/v1")).contains("/metrics");
        assertThat(usersOf("io.vertx.ext.web.Route")).isEmpty();
        // The demo's backends stand in for a user's servers, and one more server for Docker's API.
        assertThat(usersOf("com.sun.net.httpserver.HttpServer"))
                .isSubsetOf("cli.start.DemoBackendCommand", "cli.demo.FakeDockerApi");
    }

    @Test
    void smallRyeHealthAnswersAllThreeProbes() {
        for (Class<? extends Annotation> probe : List.of(Liveness.class, Readiness.class, Startup.class)) {
            assertThat(methodsWith(probe)).as(probe.getSimpleName()).isNotEmpty();
        }
        assertThat(paths()).noneMatch(path -> path.startsWith("/health"));
    }

    @Test
    void theVertxRedisClientRunsEverySessionAndOnlyBehindItsFilter() {
        assertThat(callersOf("io.vertx.redis.client.Redis", "createClient"))
                .containsExactly("support.redis.ReplySizeLimitedClientFactory");
        assertThat(callersOf("io.vertx.redis.client.RedisConnection", "send"))
                .containsExactly("support.redis.RedisConnection");
        assertThat(usersOf(ROOT + "support.redis.RedisConnection"))
                .contains(
                        "core.health.sentinel.sessions.SentinelSession",
                        "core.health.sentinel.sessions.RolePollingSession",
                        "features.fleet.peers.RedisPeerStore");
        for (String socket :
                List.of("io.vertx.core.net.NetSocket", "java.net.Socket", "java.nio.channels.SocketChannel")) {
            assertThat(usersOf(socket))
                    .as(socket)
                    .noneMatch(user -> user.matches("(support.redis|health.sentinel|fleet.peers)[.].*"));
        }
    }

    /** MetricsIT compares the series themselves. */
    @Test
    void onlyTheSeriesOfBackendsAndServicesGoRoundMicrometer() {
        assertThat(callersOf(ROOT + "support.observe.MetricsWriter", "sample"))
                .containsExactly(
                        "core.haproxy.traffic.TrafficMetrics",
                        "core.plan.BackendStateMetrics",
                        "core.report.traffic.RequestMetrics",
                        "features.fleet.traefik.TraefikMetricsExporter");
        assertThat(classes.stream().filter(type -> type.isAssignableTo(io.prometheus.client.Collector.class)))
                .isEmpty();
        assertThat(callersOf("io.prometheus.client.CollectorRegistry", "register"))
                .isEmpty();
    }

    @Test
    void theAppliersGetPlansOnlyByTheirSubscriptions() {
        assertThat(subscribersOf("plans"))
                .containsExactlyInAnyOrder(
                        "features.outputs.OutputUpdateTrigger",
                        "core.sidecar.HaproxyRuntimeUpdateTrigger",
                        "features.outputs.ProxyFileWriteTrigger");
        assertThat(callersOf(ROOT + "core.haproxy.sync.HaproxyReconcileLoop", "submit"))
                .containsExactly("core.sidecar.HaproxyRuntimeUpdateTrigger");
        assertThat(callersOf(ROOT + "features.outputs.render.OutputUpdateLoop", "submit"))
                .containsExactly("features.outputs.OutputUpdateTrigger");
        assertThat(callersOf(ROOT + "features.outputs.proxyfiles.ProxyFileWriter", "follow"))
                .containsExactly("features.outputs.ProxyFileWriteTrigger");
    }

    @Test
    void whatSentinelsSayComesInByAConnector() {
        assertThat(usersOf("io.smallrye.reactive.messaging.connector.InboundConnector"))
                .containsExactly("core.health.sentinel.sessions.SentinelConnector");
        assertThat(callersOf(ROOT + "core.health.sentinel.PrimaryTrackingStage", "observe"))
                .isNotEmpty()
                .isEqualTo(subscribersOf("sentinel-signals"));
    }

    @Test
    void noChannelEndsInTheClassWhereItBegins() {
        assertThat(codeUnits().toList())
                .allSatisfy(unit -> Stream.concat(
                                unit.tryGetAnnotationOfType(Outgoing.class).map(Outgoing::value).stream(),
                                unit.getParameters().stream()
                                        .flatMap(parameter -> parameter.tryGetAnnotationOfType(Channel.class).stream())
                                        .map(Channel::value))
                        .forEach(channel ->
                                assertThat(subscribersOf(channel)).isNotEmpty().doesNotContain(file(unit.getOwner()))));
    }

    private Set<String> subscribersOf(String channel) {
        return files(methodsWith(Incoming.class)
                .filter(method ->
                        method.getAnnotationOfType(Incoming.class).value().equals(channel))
                .map(JavaMethod::getOwner));
    }

    private Stream<String> paths() {
        return classes.stream()
                .flatMap(type -> type.tryGetAnnotationOfType(Path.class).stream())
                .map(Path::value);
    }

    private Stream<JavaMethod> methodsWith(Class<? extends Annotation> annotation) {
        return classes.stream()
                .flatMap(type -> type.getMethods().stream())
                .filter(method -> method.isAnnotatedWith(annotation));
    }

    private Stream<JavaCodeUnit> codeUnits() {
        return classes.stream().flatMap(type -> type.getCodeUnits().stream());
    }

    private Set<String> usersOf(String type) {
        return files(classes.stream()
                .filter(user -> user.getDirectDependenciesFromSelf().stream()
                        .anyMatch(dependency ->
                                dependency.getTargetClass().getName().equals(type))));
    }

    /** The other files that call a method of that type, or refer to it. */
    private Set<String> callersOf(String type, String method) {
        return files(classes.stream()
                .filter(caller -> !caller.getName().equals(type))
                .filter(caller -> caller.getAccessesFromSelf().stream()
                        .anyMatch(access -> access.getName().equals(method)
                                && access.getTargetOwner().getName().equals(type))));
    }

    private static Set<String> files(Stream<JavaClass> types) {
        return types.map(LibraryRules::file).collect(Collectors.toCollection(TreeSet::new));
    }

    private static String file(JavaClass type) {
        return type.getName().substring(ROOT.length()).replaceFirst("[$].*", "");
    }
}
