package org.bolabaden.outrider.core.config.yaml;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.bolabaden.outrider.core.config.BalanceAlgorithm;
import org.bolabaden.outrider.core.config.Service;
import org.bolabaden.outrider.core.config.checks.EscapedBytes;
import org.bolabaden.outrider.core.config.checks.HealthCheckDefinition;
import org.bolabaden.outrider.core.config.checks.HealthCheckDefinition.Http;
import org.bolabaden.outrider.core.config.checks.TcpExpectation;
import org.bolabaden.outrider.core.config.load.ConfigurationDirectory;
import org.bolabaden.outrider.core.config.load.ConfigurationFiles;
import org.bolabaden.outrider.core.config.load.settings.GitUrlValidator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * What people are used to from Compose, Traefik and HAProxy is taken where it has one meaning, and else answered with
 * the remedy.
 */
class ErrorHintsTest {
    @TempDir
    Path directory;

    private ConfigurationFiles service(String... lines) {
        String[] all = new String[lines.length + 3];
        all[0] = "version: 1";
        all[1] = "http:";
        all[2] = "  a.example.org:";
        System.arraycopy(lines, 0, all, 3, lines.length);
        return new ConfigurationFiles(directory).with("services.yaml", all);
    }

    private String error(String... lines) {
        return String.join("\n", service(lines).lint());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "{host: node1, port: 8080}|node1:8080",
                "{host: node1, port: '8080'}|node1:8080",
                "{host: 'node1:8080'}|node1:8080",
                "{host: '[fd00::1]:8080'}|[fd00::1]:8080",
                "node1:8080|node1:8080",
                "\"[fd00::1]:8080\"|[fd00::1]:8080",
                "http://node1:8080|node1:8080",
                "https://node1|node1:443"
            })
    void aBackendMayBeWrittenInManyWays(String written, String meant) throws ConfigurationException {
        assertThat(service("    backends:", "      - " + written)
                        .service("a.example.org")
                        .backends())
                .singleElement()
                .satisfies(backend -> assertThat(backend.id().endpoint()).hasToString(meant));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {"200|200", "'200-399'|200-399", "[200, 204]|200,204", "{status: 200}|200", "{status: '200'}|200"})
    void whatAnHttpCheckExpectsMayBeItsStatusAlone(String written, String meant) throws ConfigurationException {
        Http check = (Http) service("    check: {expect: " + written + "}", "    backends: [node1:80]")
                .service("a.example.org")
                .backends()
                .getFirst()
                .check();

        assertThat(check.expect().status()).hasToString(meant);
    }

    @Test
    void overTcpTheSameIsAText() throws ConfigurationException {
        HealthCheckDefinition.Tcp check = (HealthCheckDefinition.Tcp) new ConfigurationFiles(directory)
                .with(
                        "services.yaml",
                        "version: 1",
                        "tcp: {mail: {port: 25, check: {expect: 220}, backends: [node1:25]}}")
                .service("mail")
                .backends()
                .getFirst()
                .check();

        assertThat(check.expect()).contains(new TcpExpectation.Containing(new EscapedBytes("220")));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "{host: node1, port: ${APP_PORT}}|the variable ${APP_PORT} is not expanded, expected the value itself",
                "{host: node1, port: '${APP_PORT:-80}'}|the variable ${APP_PORT} is not expanded",
                "{host: node1, port: $APP_PORT}|the variable $APP_PORT is not expanded",
                "{host: 'node1.${DOMAIN}', port: 80}|the variable ${DOMAIN} is not expanded",
                "${BACKEND}|the variable ${BACKEND} is not expanded",
                "{host: 'http://node1', port: 80}|write only the host here and its port in 'port'",
                "{host: 'node1:80', port: 80}|write node1 here, and 80 as the port",
                "{host: \u201cnode1\u201d, port: 80}|typographic quotes",
                "{host: node1, port: 80#web}|if # starts a comment here",
                "{host: node1, port: 80, weight: 1\u00a0}|no-break space"
            })
    void whatHasNoMeaningHereIsAnsweredWithTheRemedy(String backend, String remedy) {
        assertThat(error("    backends:", "      - " + backend))
                .startsWith("services.yaml:5:")
                .contains(remedy);
    }

    @Test
    void aVariableIsToldWithWhatBelongsThere() {
        assertThat(error("    backends:", "      - host: node1", "        port: ${APP_PORT}"))
                .isEqualTo(
                        "services.yaml:6:15: http.a.example.org.backends[0].port: the variable ${APP_PORT} is not expanded,"
                                + " expected a whole number from 1 to 65535; write the value itself, or substitute variables first,"
                                + " with envsubst for example");
    }

    @Test
    void aTabIsToldAsOne() {
        assertThat(error("\tbackends: [node1:80]")).contains("indented with a tab, expected spaces");
        assertThat(error("    backends:", "\t- node1:80")).contains("indented with a tab, expected spaces");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "backends:~  - host:node1~    port: 80|line 5 has no space after 'host:', expected one",
                "backends:~  - host: node1~    port:80|line 6 has no space after 'port:', expected one",
                "balance:random~backends: [node1:80]|line 4 has no space after 'balance:', expected one",
                "backends: [node1:80]~aliases: [*.example.org]|begins with * has a special meaning",
                "check: {path: @health}~backends: [node1:80]|begins with @ has a special meaning",
                "check: {path: \"/a\\.b\"}~backends: [node1:80]|expected single quotes",
                "backends:~  - host: node1~   port: 80|the line is indented differently from the rest of its block",
                "check: {path: \"/a}~backends: [node1:80]|in quotes that begins in line 4 has no quote at its end",
                "check: {path: /a~backends: [node1:80]|what begins with { in line 4 is not closed",
                "backends: [node1:80|what begins with [ in line 4 is not closed"
            })
    void brokenYamlIsToldByWhatItsWriterDid(String lines, String remedy) {
        assertThat(error(("    " + lines.replace("~", "\n    ")).split("\n")))
                .contains("not valid YAML: ")
                .contains(remedy);
    }

    @Test
    void keysThatRanIntoTheirValuesAreToldAsSuch() {
        assertThat(error("    backends: [{host:node1, port: 80}]")).contains("there is no space after 'host:'");
        assertThat(error("    backends", "      - node1:80")).contains("a colon is missing after 'backends'");
    }

    @Test
    void aPatternWhereOneHostIsMeantIsToldToBeOneName() {
        assertThat(error("    backends: [node1:80]", "    check: {host: '*.example.org'}"))
                .startsWith("services.yaml:5:")
                .endsWith("this key takes no wildcard, unlike a service's hosts: write one name here");
    }

    @Test
    void whatHasAColonInsideIsNotTakenForAKey() {
        assertThat(error("    backends:", "      - node1:80", "      - http://node1:80", "     }"))
                .doesNotContain("no space after");
    }

    @Test
    void aVariableInAPathIsNotTakenForADirectory() {
        assertThat(new ConfigurationFiles(directory)
                        .with("services.yaml", "version: 1")
                        .with("watcher.yaml", "state_dir: /srv/${NAME}/state", "haproxy: {socket: $RUN/admin.sock}")
                        .lint())
                .hasSize(2)
                .allSatisfy(line -> assertThat(line).contains("is not expanded"));
    }

    @ParameterizedTest
    @CsvSource({
        "https://${TOKEN}@example.org/a.git, token_file",
        "https://example.org/${NAME}.git, has a variable",
        "git@example.org:${NAME}.git, has a variable"
    })
    void aVariableInARepositoryIsRefused(String repository, String remedy) {
        assertThat(GitUrlValidator.error(repository).orElse("")).contains(remedy);
    }

    @Test
    void anAddressInBracketsIsToldToGoWithoutThem() {
        assertThat(error("    backends:", "      - {host: '[fd00::1]', port: 80}"))
                .contains("write it without the brackets");
    }

    @Test
    void whatCopyingLeavesIsNamed() {
        assertThat(error("    backends:\u00a0", "      - node1:80")).contains("it has a no-break space");
        assertThat(error("    balance:\u00a0leastconn", "    backends: [node1:80]"))
                .contains("line 4 has a no-break space");
        assertThat(new ConfigurationFiles(directory)
                        .with("services.yaml", "```yaml", "version: 1", "```")
                        .lint())
                .singleElement()
                .asString()
                .startsWith("services.yaml:1:1: ")
                .contains("code fence");
    }

    @Test
    void aVariableInALoginIsNotSentAsItStands() {
        assertThat(error(
                        "    check: {headers: {Authorization: 'Bearer ${TOKEN:-s3cret}'}}", "    backends: [node1:80]"))
                .contains("the variable ${TOKEN} is not expanded")
                .doesNotContain("s3cret");
    }

    @Test
    void aPathOfWindowsInQuotesIsToldAsOne() {
        assertThat(new ConfigurationFiles(directory)
                        .with("services.yaml", "version: 1", "include: services.d\\*.yaml")
                        .with("watcher.yaml", "state_dir: \"C:\\state\"")
                        .lint())
                .hasSize(2)
                .allSatisfy(line -> assertThat(line).contains("a Windows path"));
    }

    @Test
    void aDurationWithoutAUnitIsAskedForIt() {
        assertThat(error("    check: {interval: 2}", "    backends: [node1:80]"))
                .endsWith("it has no unit: write 2s for seconds, 2ms for milliseconds");
    }

    @ParameterizedTest
    @CsvSource({"~/state,~ is not expanded", "C:\\outrider\\state,a Windows path", "state\\outrider,a Windows path"})
    void aPathFromAnotherPlaceIsAnsweredWithTheRemedy(String path, String remedy) {
        assertThat(new ConfigurationFiles(directory)
                        .with("services.yaml", "version: 1")
                        .with("watcher.yaml", "state_dir: " + path)
                        .lint())
                .singleElement()
                .asString()
                .startsWith("watcher.yaml:1:12: state_dir: '" + path + "' is not a file's path")
                .contains(remedy);
    }

    @Test
    void oneValueIsAListOfOne() throws ConfigurationException {
        Service service = service("    aliases: www.example.org", "    backends: {host: node1, port: 80}")
                .service("a.example.org");

        assertThat(service.aliases()).containsExactly("www.example.org");
        assertThat(service.backends()).hasSize(1);
        assertThat(new ConfigurationFiles(directory)
                        .with("watcher.yaml", "templates: [{input: t, output: o, reload: systemctl reload haproxy}]")
                        .lint())
                .singleElement()
                .asString()
                .contains("because no shell splits them");
    }

    @Test
    void aWordMayBeInCapitals() throws ConfigurationException {
        assertThat(service("    balance: LEASTCONN", "    check: {type: HTTP}", "    backends: [node1:80]")
                        .service("a.example.org")
                        .balance())
                .isEqualTo(BalanceAlgorithm.LEASTCONN);
    }

    @Test
    void mergeKeysAndExtensionsAreThoseOfCompose() throws ConfigurationException {
        ConfigurationFiles files = new ConfigurationFiles(directory)
                .with(
                        "services.yaml",
                        "version: 1",
                        "x-check: &check {path: /_healthz, interval: 3s}",
                        "x-common: &common",
                        "  check: {<<: *check, path: /up}",
                        "  balance: leastconn",
                        "x-slow: &slow {balance: roundrobin, cache: 5m}",
                        "http:",
                        "  a.example.org:",
                        "    <<: [*common, *slow]",
                        "    backends: [node1:80]");

        Service service = files.service("a.example.org");

        Http check = (Http) service.backends().getFirst().check();
        assertThat(check.request().path()).isEqualTo("/up");
        assertThat(check.common().schedule().interval()).hasSeconds(3);
        assertThat(service.balance()).isEqualTo(BalanceAlgorithm.LEASTCONN);
        assertThat(service.cache()).isPresent();
    }

    @Test
    void anErrorInWhatIsMergedIsToldWhereItStands() {
        assertThat(new ConfigurationFiles(directory)
                        .with(
                                "services.yaml",
                                "version: 1",
                                "x-common: &common {balance: best}",
                                "http:",
                                "  a.example.org: {<<: *common, backends: [node1:80]}",
                                "  b.example.org: {<<: 5, backends: [node1:80]}")
                        .lint())
                .containsExactly(
                        "services.yaml:2:29: http.a.example.org.balance: 'best' is not a load-balancing algorithm,"
                                + " expected one of"
                                + " roundrobin, leastconn",
                        "services.yaml:5:23: '<<' merges 5, expected a mapping or a list of mappings");
    }

    @Test
    void mergedAliasesAreCountedLikeAllOthers() {
        StringBuilder bomb = new StringBuilder("version: 1\nx-0: &a0 {k: v}\n");
        for (int i = 1; i < 40; i++) {
            bomb.append("x-%d: &a%d {<<: [*a%d, *a%d], k%d: v}%n".formatted(i, i, i - 1, i - 1, i));
        }

        assertThat(new ConfigurationFiles(directory)
                        .with("services.yaml", bomb.toString())
                        .lint())
                .anyMatch(line -> line.contains("more than 200000 values"));
    }

    @Test
    void aFileOfWindowsIsReadAsItsAuthorSeesIt() throws Exception {
        String text = "\uFEFFversion: 1\r\nhttp:\r\n  a.example.org:\r\n    backends: [node1:80]\r\n";
        for (var charset : java.util.List.of(StandardCharsets.UTF_8, StandardCharsets.UTF_16LE)) {
            Files.write(directory.resolve("services.yaml"), text.getBytes(charset));

            assertThat(new ConfigurationDirectory(directory, Map.of()).lint())
                    .as(charset.name())
                    .isEmpty();
        }
    }
}
