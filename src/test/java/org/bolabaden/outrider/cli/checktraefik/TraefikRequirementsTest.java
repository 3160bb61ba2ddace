package org.bolabaden.outrider.cli.checktraefik;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Traefiks as people run them, and what each is told. */
class TraefikRequirementsTest {
    private static final String HTTPS = " --entryPoints.websecure.address=:443 ";
    private static final String TRUST = " --entryPoints.websecure.proxyProtocol.trustedIPs=10.8.0.1,10.8.0.2 ";
    private static final String FILES = " --providers.file.directory=/routes ";
    private static final String COMPLETE_FILE = """
        api: {}
        providers: {file: {directory: /routes}}
        entryPoints: {websecure: {address: ":443", proxyProtocol: {trustedIPs: [10.8.0.0/24]}}}
        """;

    private static DescribedTraefik with(String flags) {
        return new DescribedTraefik(flags).usualPorts().mount("/srv/stack/dynamic", "/routes");
    }

    private static DescribedTraefik complete(String more) {
        return with("--api" + HTTPS + TRUST + FILES + more);
    }

    @Test
    void theTraefikOfAFirstTutorialLacksThreeFlagsAndAMount() throws IOException {
        DescribedTraefik traefik = new DescribedTraefik("--providers.docker --entrypoints.web.address=:80"
                        + " --entrypoints.web.http.redirections.entrypoint.to=https --entrypoints.https.address=:443")
                .usualPorts();

        assertThat(traefik.text()).isEqualTo("""
            Traefik runs in the container proxy, and takes its settings from its flags.

            Add to "command" of the service proxy in /srv/stack/compose.yaml:
                - --api=true
                - --entrypoints.https.proxyProtocol.trustedIPs=10.8.0.1,10.8.0.2
                - --providers.file.directory=/outrider

            Add to "volumes" of the service proxy in /srv/stack/compose.yaml:
                - /etc/bolabaden/routes:/outrider

            Then run your usual docker compose up -d.
            """);
        assertThat(traefik.needs().areMet()).isFalse();
    }

    @Test
    void aCompleteTraefikLacksNothingAndOutriderWritesIntoItsDirectory() throws IOException {
        assertThat(complete("").text()).endsWith("Nothing is missing.\n");
        assertThat(complete("").needs().areMet()).isTrue();
        assertThat(complete("").needs().variables())
                .containsExactly(
                        "CONTAINER=proxy",
                        "PROJECT=stack",
                        "COMPOSE_FILES=/srv/stack/compose.yaml",
                        "NETWORK=bridge",
                        "DIRECTORY=/srv/stack/dynamic");
    }

    @Test
    void trustedAddressesStayAndANewNodeJoinsThem() throws IOException {
        assertThat(with("--api" + HTTPS + FILES
                                + "--entryPoints.websecure.proxyProtocol.trustedIPs=192.0.2.0/24,10.8.0.1")
                        .text())
                .contains("""
                    Change in "command" of the service proxy in /srv/stack/compose.yaml:
                        - --entryPoints.websecure.proxyProtocol.trustedIPs=192.0.2.0/24,10.8.0.1,10.8.0.2
                    """);
    }

    @Test
    void aPlainEntryPointThatServesNeedsTheNodesToo() throws IOException {
        assertThat(complete("--entryPoints.web.address=:80").lines())
                .containsExactly("- --entryPoints.web.proxyProtocol.trustedIPs=10.8.0.1,10.8.0.2");
    }

    @Test
    void settingsThatKeepANodeFromTheHopHaveToGo() throws IOException {
        assertThat(complete("--entryPoints.websecure.proxyProtocol.insecure --providers.file.watch=false")
                        .lines())
                .containsExactly("- --providers.file.watch=true", "--entryPoints.websecure.proxyProtocol.insecure");
    }

    @Test
    void aSingleDynamicFileIsMountedIntoOutridersDirectoryAndOutriderSeesItToo() throws IOException {
        DescribedTraefik traefik = with("--api" + HTTPS + TRUST + "--providers.file.filename=/etc/traefik/config.yml")
                .mount("/srv/my $tack", "/etc/traefik");

        assertThat(traefik.lines())
                .containsExactly(
                        "- --providers.file.directory=/outrider",
                        "--providers.file.filename",
                        "- /etc/bolabaden/routes:/outrider",
                        "- '/srv/my $$tack/config.yml:/outrider/config.yml:ro'");
        assertThat(traefik.needs().variables())
                .contains("DIRECTORY=/etc/bolabaden/routes", "MOUNT=/srv/my $tack/config.yml:config.yml");
    }

    @Test
    void aDirectoryIsFoundInAVolumeAndBelowAMount() throws IOException {
        DescribedTraefik traefik = with("--api" + HTTPS + TRUST + "--providers.file.directory=data/conf/dynamic/")
                .mount("/srv/outer", "/data")
                .volume("local", "/var/lib/docker/volumes/conf/_data", "/data/conf");

        assertThat(traefik.needs().areMet()).isTrue();
        assertThat(traefik.needs().variables()).contains("DIRECTORY=/var/lib/docker/volumes/conf/_data/dynamic");
    }

    @Test
    void aDirectoryThatIsNotOnTheHostGetsAMountWhichLosesNoFile() throws IOException {
        String flags = "--api" + HTTPS + TRUST + "--providers.file.directory=/dynamic";

        assertThat(with(flags).lines())
                .containsExactly(
                        "docker cp proxy:/dynamic/. /etc/bolabaden/routes", "- /etc/bolabaden/routes:/dynamic");
        assertThat(with(flags).mount("/srv/tls.yml", "/dynamic/tls.yml").lines())
                .containsExactly("- /etc/bolabaden/routes:/dynamic");
    }

    @Test
    void aFileWinsOverFlagsAndFlagsOverTheEnvironment() throws IOException {
        assertThat(with(HTTPS)
                        .mount("/srv/stack/traefik.yml", "/traefik.yml")
                        .file("/traefik.yml", COMPLETE_FILE)
                        .text())
                .contains("from /srv/stack/traefik.yml, not from its flags or environment", "Nothing is missing");
        assertThat(with(HTTPS + TRUST + FILES).variables("TRAEFIK_API=true").lines())
                .containsExactly("- --api=true");
    }

    @Test
    void aStaticFileGetsItsOwnFormAndAnApiKeyWithoutAValueIsOff() throws IOException {
        DescribedTraefik traefik = with("").mount("/srv/stack/traefik.yml", "/traefik.yml")
                .file(
                        "/traefik.yml",
                        "api:\nentrypoints: {https: {address: ':443'}}\nproviders: {file: {directory: routes}}");

        assertThat(traefik.text()).endsWith("""
            Merge into /srv/stack/traefik.yml:
                entrypoints:
                  https:
                    proxyProtocol:
                      trustedIPs: ["10.8.0.1", "10.8.0.2"]

            Change in /srv/stack/traefik.yml:
                api: {}

            Then restart Traefik: docker restart proxy
            """);
    }

    @Test
    void aFileThatChangedAfterTheStartIsNotInForce() throws IOException {
        DescribedTraefik traefik =
                with("").file("/etc/traefik/traefik.yml", COMPLETE_FILE, DescribedTraefik.STARTED.plusSeconds(5));

        assertThat(traefik.text()).contains("docker restart proxy");
        assertThat(traefik.needs().areMet()).isFalse();
    }

    @Test
    void aContainerWithoutComposeGetsTheOptionsOfDockerRun() throws IOException {
        assertThat(new DescribedTraefik("")
                        .withoutCompose()
                        .variables("TRAEFIK_ENTRYPOINTS_WEBSECURE_ADDRESS=:443", "TRAEFIK_API_DASHBOARD=false")
                        .publishing("203.0.113.5", 443, 443)
                        .lines())
                .containsExactly(
                        "-e TRAEFIK_ENTRYPOINTS_WEBSECURE_PROXYPROTOCOL_TRUSTEDIPS=10.8.0.1,10.8.0.2",
                        "-e TRAEFIK_PROVIDERS_FILE_DIRECTORY=/outrider",
                        "-v /etc/bolabaden/routes:/outrider",
                        "-p 10.8.0.1:443:443");
    }

    @Test
    void thePublishedPortTellsWhichEntryPointIsForClients() throws IOException {
        DescribedTraefik traefik = new DescribedTraefik("--api" + HTTPS + FILES + "--entryPoints.outside.address=:8443")
                .mount("/srv/stack/dynamic", "/routes")
                .publishing("", 443, 8443);

        assertThat(traefik.lines())
                .containsExactly("- --entryPoints.outside.proxyProtocol.trustedIPs=10.8.0.1,10.8.0.2");
        assertThat(traefik.needs().variables())
                .contains("HTTPS_ENTRYPOINT=outside")
                .noneMatch(fact -> fact.startsWith("EDGE"));
    }

    @Test
    void anotherPortThanTheUsualOneIsToldToThePeers() throws IOException {
        assertThat(new DescribedTraefik(HTTPS).publishing("", 4443, 443).needs().variables())
                .contains("EDGE=https://10.8.0.1:4443");
        assertThat(new DescribedTraefik("--entryPoints.web.address=:80")
                        .network("host")
                        .needs()
                        .variables())
                .contains("EDGE=http://10.8.0.1:80", "NETWORK=host");
    }

    @Test
    void aResolverOrdersForOtherNodesNamesAndLetsTheirChallengesPass() throws IOException {
        DescribedTraefik traefik = complete("--entryPoints.web.address=:80"
                + " --entryPoints.web.http.redirections.entryPoint.to=websecure"
                + " --certificatesResolvers.myLE.acme.httpChallenge.entryPoint=web");

        assertThat(traefik.lines()).containsExactly("- --entryPoints.web.allowACMEByPass=true");
        assertThat(traefik.needs().variables()).contains("CERT_RESOLVER=myLE", "HTTPS_ENTRYPOINT=websecure");
        assertThat(traefik.image("traefik:v3.3").needs().warnings())
                .singleElement()
                .asString()
                .contains("3.6.10");
        assertThat(complete("--certificatesResolvers.le.acme.tlsChallenge")
                        .needs()
                        .warnings())
                .singleElement()
                .asString()
                .contains("TLS-ALPN-01");
        assertThat(complete("--certificatesResolvers.le.acme.tlsChallenge")
                        .needs()
                        .variables())
                .noneMatch(fact -> fact.startsWith("CERT_RESOLVER"));
    }

    @Test
    void aSubnetOfNodesAloneStandsForTheirAddresses() throws IOException {
        assertThat(with("--api" + HTTPS + FILES).subnet("10.8.0.0/24").lines())
                .containsExactly("- --entryPoints.websecure.proxyProtocol.trustedIPs=10.8.0.0/24");
    }

    @ParameterizedTest
    @CsvSource({
        "10.0.0.0/8, contains Docker's gateway 10.70.0.1",
        "0.0.0.0/0, is not a private network",
        "wg0, is not a private network",
        "10.9.0.0/24, does not contain the node 10.8.0.1"
    })
    void aSubnetWithStrangersIsRefused(String subnet, String why) {
        assertUnknown(complete("").subnet(subnet), why);
    }

    @Test
    void ofTwoTraefiksTheOneWithPort443IsTakenUnlessOneIsNamed() throws IOException {
        var two = List.of(
                new DescribedTraefik("").named("inner").inspected(),
                complete("").inspected());

        assertThat(TraefikContainerFinder.among(two, Optional.empty()).name()).isEqualTo("proxy");
        assertThat(TraefikContainerFinder.among(two, Optional.of("inner")).name())
                .isEqualTo("inner");
        assertThatIOException()
                .isThrownBy(() -> TraefikContainerFinder.among(
                        List.of(two.getFirst(), new DescribedTraefik("").inspected()), Optional.empty()))
                .withMessageContaining("several containers of Traefik run (inner, proxy)");
    }

    @Test
    void whatIsUnknownIsSaidInOneLine() {
        assertUnknown(new DescribedTraefik("--port 80").image("traefik/whoami"), "no container of Traefik runs");
        assertUnknown(complete("").image("traefik:v2.11"), "is Traefik 2.11, and Outrider needs Traefik 3");
        assertUnknown(complete("").image("traefik:2"), "needs Traefik 3");
        assertUnknown(complete("").image("traefik").label("org.opencontainers.image.version", "v2.10.7"), "2.10.7");
        assertUnknown(complete("").network("container:vpn"), "the network of another container");
        assertUnknown(complete("").label("com.docker.swarm.service.name", "proxy"), "Swarm");
        assertUnknown(with("sh -c traefik"), "through a shell");
        assertUnknown(with("--api"), "no recognisable public entry point");
        assertUnknown(with("").file("/traefik.toml", "token = secret"), "/traefik.toml is not valid TOML");
        assertUnknown(with(HTTPS + "--providers.file.directory=/a").volume("rexray", "/x", "/a"), "cannot write");
        assertUnknown(with("--entryPoints.https.address=203.0.113.5:443").network("host"), "only on 203.0.113.5");
    }

    private static void assertUnknown(DescribedTraefik traefik, String words) {
        assertThatIOException()
                .isThrownBy(traefik::needs)
                .withMessageContaining(words)
                .withMessageNotContaining("\n")
                .withMessageNotContaining("secret");
    }
}
