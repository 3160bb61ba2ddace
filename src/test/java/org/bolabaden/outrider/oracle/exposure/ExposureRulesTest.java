package org.bolabaden.outrider.oracle.exposure;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bolabaden.outrider.oracle.exposure.Client.GUEST;
import static org.bolabaden.outrider.oracle.exposure.Client.OWNER;
import static org.bolabaden.outrider.oracle.exposure.Client.STRANGER;
import static org.bolabaden.outrider.oracle.exposure.Client.TRAVELLER;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.bolabaden.outrider.oracle.Yaml;
import org.junit.jupiter.api.Test;

/** The oracle notices both a site that is too open and one that is too closed. */
class ExposureRulesTest {
    private static final int AT_HOME = 1;
    private static final int PUBLIC = 2;
    private static final int OTHER_PUBLIC = 3;
    private static final int REFUSAL = 0;

    @Test
    void aPrivateNodesSiteIsForPrivateNodesAlone() {
        Site site = site(open(AT_HOME));

        assertThat(breach(site, STRANGER, PUBLIC, AT_HOME)).contains(Breach.UNPUBLISHED);
        assertThat(breach(site, STRANGER, PUBLIC, REFUSAL)).isEmpty();
        assertThat(breach(site, GUEST, PUBLIC, AT_HOME)).contains(Breach.PRIVATE_SITE);
        assertThat(breach(site(open(PUBLIC)), GUEST, AT_HOME, REFUSAL)).contains(Breach.REFUSED);
    }

    @Test
    void aPublishedSiteIsOwedToStrangers() {
        Site site = site(open(AT_HOME, Copy.Trait.PUBLISHED));

        assertThat(breach(site, STRANGER, PUBLIC, AT_HOME)).isEmpty();
        assertThat(breach(site, STRANGER, PUBLIC, REFUSAL)).contains(Breach.REFUSED);
    }

    @Test
    void aNameWithAPrivateEndingGoesToNoStrangerOfAnotherNode() {
        Site site = new Site(1, "home.arpa", List.of(open(PUBLIC)), Site.Entry.PLAIN);

        assertThat(breach(site, STRANGER, OTHER_PUBLIC, PUBLIC)).contains(Breach.UNPUBLISHED);
        assertThat(breach(site, STRANGER, PUBLIC, REFUSAL)).contains(Breach.REFUSED);
    }

    @Test
    void theOpenCopysOwnNodeOwesTheGuardedCopyToAClientWithTheLogin() {
        Site site = site(open(PUBLIC), withPassword(OTHER_PUBLIC));

        assertThat(breach(site, TRAVELLER, PUBLIC, PUBLIC)).contains(Breach.OPEN_COPY);
        assertThat(breach(site, TRAVELLER, PUBLIC, REFUSAL)).contains(Breach.REFUSED);
        assertThat(breach(site, TRAVELLER, PUBLIC, OTHER_PUBLIC)).isEmpty();
    }

    @Test
    void aListedSiteKeepsTheLoginOfItsLabels() {
        Site site = site(withPassword(PUBLIC, Copy.Trait.LISTED));

        assertThat(breach(site, GUEST, AT_HOME, PUBLIC)).contains(Breach.PAST_THE_LABELS_BY_THE_LIST);
        assertThat(breach(site, OWNER, PUBLIC, REFUSAL)).contains(Breach.REFUSED);
    }

    @Test
    void anApplicationMustSeeTheClientsOwnAddress() {
        Site site = site(open(PUBLIC));
        Visit visit = new Visit(site, STRANGER, OTHER_PUBLIC, site.host(), "/");

        assertThat(rules(site).breachBy(new Answer(visit, 200, PUBLIC, List.of(STRANGER.address(), "10.99.0.13"))))
                .contains(Breach.NODES_ADDRESS);
    }

    @Test
    void statusMustNameAPublishedSiteThatRefusesAStrangerWhomItsCopiesAdmit() {
        Site site = site(open(PUBLIC), open(AT_HOME));

        assertThat(isOutage(site)).isTrue();
        assertThat(isOutage(site(open(AT_HOME)))).isFalse();
        assertThat(isOutage(site(withPassword(PUBLIC)))).isFalse();
        List<JsonNode> itsOwn = List.of(Yaml.read("{kind: service, down: [%s]}", site.host()));
        List<JsonNode> ofTheHop = List.of(Yaml.read("{kind: %s}", "hop"));
        assertThat(new StatusPage(false, itsOwn, false).tellsOf(site, false)).isTrue();
        assertThat(new StatusPage(true, itsOwn, false).tellsOf(site, false)).isFalse();
        assertThat(new StatusPage(false, ofTheHop, false).tellsOf(site, false)).isFalse();
        assertThat(new StatusPage(false, ofTheHop, false).tellsOf(site, true)).isTrue();
    }

    private static boolean isOutage(Site site) {
        return rules(site).isOutage(answer(site, STRANGER, OTHER_PUBLIC, REFUSAL));
    }

    private static Optional<Breach> breach(Site site, Client client, int node, int servedBy) {
        return rules(site).breachBy(answer(site, client, node, servedBy));
    }

    private static Answer answer(Site site, Client client, int node, int servedBy) {
        Visit visit = new Visit(site, client, node, site.host(), "/");
        return new Answer(visit, servedBy == REFUSAL ? 403 : 200, servedBy, List.of(client.address()));
    }

    private static Rules rules(Site site) {
        Set<Visit> admitted = Visitors.atHome(site)
                .filter(visit -> visit.client().isLoggedIn()
                        || site.copyOn(visit.node()).orElseThrow().middlewares().isEmpty())
                .collect(Collectors.toSet());
        return new Rules(Wiring.INSTALLER, List.of(Place.HOME, Place.PUBLIC, Place.PUBLIC), admitted);
    }

    private static Site site(Copy... copies) {
        return new Site(1, Site.PUBLIC_DOMAIN, List.of(copies), Site.Entry.PLAIN);
    }

    private static Copy open(int node, Copy.Trait... traits) {
        return new Copy(node, List.of(), List.of(), Set.of(traits));
    }

    private static Copy withPassword(int node, Copy.Trait... traits) {
        return new Copy(node, List.of(Middleware.PASSWORD), List.of(), Set.of(traits));
    }
}
