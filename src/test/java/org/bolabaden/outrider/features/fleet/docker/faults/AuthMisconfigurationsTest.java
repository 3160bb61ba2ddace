package org.bolabaden.outrider.features.fleet.docker.faults;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.bolabaden.outrider.features.fleet.docker.Container;
import org.bolabaden.outrider.features.fleet.traefik.model.LabelConfigParser;
import org.bolabaden.outrider.features.fleet.traefik.model.TraefikConfig;
import org.bolabaden.outrider.support.events.Cause;
import org.junit.jupiter.api.Test;

class AuthMisconfigurationsTest {
    private static final String ANN = "ann:$2y$05$Qm9sYWJhZGVuTWFudWFsMeifxDpko6K1MYE33XouyCz.tDICXhTdG";
    private static final String STAFF = "middlewares.staff.basicauth.users=" + ANN;

    private static Container site(String name, String... labels) {
        Map<String, String> all =
                new HashMap<>(Map.of("traefik.http.routers." + name + ".rule", "Host(`" + name + ".example.org`)"));
        Stream.of(labels)
                .map(label -> label.split("=", 2))
                .forEach(label -> all.put("traefik.http." + label[0], label[1]));
        return new Container(name, name, "app", all, List.of(), false, Optional.empty());
    }

    private static Container doorman(boolean onHost, Container.Port... ports) {
        return new Container("doorman", "auth-doorman-1", "app", Map.of(), List.of(ports), onHost, Optional.empty());
    }

    private static List<Cause> notes(Container... running) {
        TraefikConfig traefik = Stream.of(running)
                .map(one -> LabelConfigParser.read(one.labels()))
                .reduce(TraefikConfig.EMPTY, TraefikConfig::with);
        return new AuthMisconfigurations(List.of(running), traefik).all();
    }

    private static String remedy(String address, Container... running) {
        Container photos =
                site("photos", "routers.photos.middlewares=login", "middlewares.login.forwardauth.address=" + address);
        return new AuthServerRemedy(List.of(running), LabelConfigParser.read(photos.labels()), Optional.of("10.8.0.1"))
                .remedyFor("photos.example.org")
                .orElse("");
    }

    @Test
    void aLoginThatAnotherContainerUsesThroughAChainGetsNoNote() {
        assertThat(notes(
                        site("signin", STAFF),
                        site("wiki", "middlewares.safe.chain.middlewares=staff", "routers.wiki.middlewares=safe")))
                .isEmpty();
    }

    @Test
    void theLabelForAnUnusedLoginKeepsTheOtherMiddlewares() {
        assertThat(notes(site("wiki", STAFF, "middlewares.zip.compress=true", "routers.wiki.middlewares=zip")))
                .extracting(Cause::next)
                .singleElement()
                .asString()
                .contains("'traefik.http.routers.wiki.middlewares=zip,staff'");
    }

    @Test
    void aLoginOnAMisspeltRouterGetsANote() {
        assertThat(notes(site("wiki", STAFF, "routers.wkii.middlewares=staff")))
                .extracting(Cause::next)
                .containsExactly(
                        "Remove the label traefik.http.routers.wkii.middlewares, and set the label 'traefik.http.routers.wiki.middlewares=staff'.");
    }

    @Test
    void aProtectedContainerInTheServiceOfAnOpenOneGetsANote() {
        String service = "services.web.loadbalancer.server.port=80";

        assertThat(notes(site("shop", service), site("pay", service, STAFF, "routers.pay.middlewares=staff")))
                .extracting(Cause::title)
                .containsExactly("clients of shop.example.org reach pay without its auth middleware");
    }

    @Test
    void aDamagedHashGetsANoteThatDoesNotQuoteIt() {
        for (String damaged : List.of(STAFF.replace("$Q", ""), STAFF.replace("$", "$$"))) {
            assertThat(notes(site("wiki", damaged, "routers.wiki.middlewares=staff")))
                    .singleElement()
                    .asString()
                    .contains("a user can never log in")
                    .doesNotContain("tDICXhTdG");
        }
    }

    @Test
    void aLoginServerThatTheHostReachesNeedsOnlyTheLabel() {
        assertThat(remedy(
                        "http://auth-doorman-1:9091/api/authz/forward-auth",
                        doorman(false, new Container.Port(9091, 9092, "10.8.0.1", false))))
                .contains("address=http://10.8.0.1:9092/api/authz/forward-auth'")
                .doesNotContain("ports:");
        assertThat(remedy("http://doorman:9091/", doorman(true)))
                .contains("address=http://10.8.0.1:9091/'")
                .doesNotContain("ports:");
    }

    @Test
    void aPortAtLoopbackIsOfNoUseToOtherNodes() {
        assertThat(remedy("http://doorman:9091/", doorman(false, new Container.Port(9091, 9092, "127.0.0.1", false))))
                .contains("ports: [\"10.8.0.1:19091:9091\"]", "address=http://10.8.0.1:19091/'");
    }

    @Test
    void theSuggestedPortIsNotOneThatIsPublishedAlready() {
        assertThat(remedy("http://doorman", doorman(false, new Container.Port(81, 10080, "", false))))
                .contains("ports: [\"10.8.0.1:10081:80\"]");
    }

    @Test
    void anAddressThatMayHoldASecretIsNotRepeated() {
        assertThat(remedy("http://me:sEcReT@doorman:9091/?key=sEcReT", doorman(false)))
                .contains("replace doorman:9091 by 10.8.0.1:19091")
                .doesNotContain("sEcReT");
    }

    @Test
    void aPublicNameAndAnAddressGetNoGuess() {
        assertThat(remedy("https://auth.example.org/", doorman(false))).isEmpty();
        assertThat(remedy("http://10.8.0.1:9092/", doorman(false))).isEmpty();
    }
}
