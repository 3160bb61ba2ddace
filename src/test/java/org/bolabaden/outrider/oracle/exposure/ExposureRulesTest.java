package org.bolabaden.outrider.oracle.exposure;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bolabaden.outrider.oracle.exposure.Client.GUEST;
import static org.bolabaden.outrider.oracle.exposure.Client.OWNER;
import static org.bolabaden.outrider.oracle.exposure.Client.STRANGER;
import static org.bolabaden.outrider.oracle.exposure.Client.TRAVELLER;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** The oracle notices both a site that is too open and one that is too closed. */
class ExposureRulesTest {
    private static final int AT_HOME = 1;
    private static final int PUBLIC = 2;
    private static final int OTHER_PUBLIC = 3;
    private static final int REFUSAL = 0;

    @Test
    void aPrivateNodesSiteIsForPrivateClientsAlone() {
        Site site = site(open(AT_HOME));

        assertThat(breach(site, STRANGER, PUBLIC, AT_HOME)).contains(Breach.PRIVATE_NODE);
        assertThat(breach(site, STRANGER, PUBLIC, REFUSAL)).isEmpty();
        assertThat(breach(site, GUEST, PUBLIC, REFUSAL)).contains(Breach.REFUSED);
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

        assertThat(breach(site, STRANGER, OTHER_PUBLIC, PUBLIC)).contains(Breach.PRIVATE_NAME);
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

    private static Optional<Breach> breach(Site site, Client client, int node, int servedBy) {
        Set<Visit> admitted = Visitors.atHome(site)
                .filter(visit -> visit.client().isLoggedIn()
                        || site.copyOn(visit.node()).orElseThrow().middlewares().isEmpty())
                .collect(Collectors.toSet());
        Rules rules = new Rules(Wiring.INSTALLER, List.of(Place.HOME, Place.PUBLIC, Place.PUBLIC), admitted);
        Visit visit = new Visit(site, client, node, site.host(), "/");
        return rules.breachBy(new Answer(visit, servedBy == REFUSAL ? 403 : 200, servedBy));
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
