package org.bolabaden.outrider.features.certificates.order;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.bolabaden.outrider.features.certificates.order.acme.AcmeErrorTranslator;
import org.bolabaden.outrider.features.certificates.order.acme.ChallengeSolver;
import org.bolabaden.outrider.features.certificates.order.acme.FailedChallenge;
import org.bolabaden.outrider.features.certificates.order.acme.Http01SelfTestResult;
import org.bolabaden.outrider.features.certificates.order.acme.OrderException;
import org.bolabaden.outrider.features.dns.update.TxtPropagationWait;
import org.bolabaden.outrider.features.dns.update.TxtRecordClient;
import org.bolabaden.outrider.features.dns.update.ZoneException;
import org.bolabaden.outrider.features.fleet.certificates.CertificateNames;

/**
 * Answers DNS-01 with TXT records, each added and removed by its value: another node's record of the same name stays.
 */
final class Dns01Solver implements ChallengeSolver {
    private static final String PREFIX = "_acme-challenge.";

    private final CertificateNames names;
    private final ChallengeTxtRecords texts;
    private final Waiting waiting;
    private final FailedChallenge failed;
    private final List<TxtRecordClient.Text> added = new ArrayList<>();
    private List<String> lacking = List.of();

    /**
     * How the records are awaited at the public name servers.
     *
     * @param hurried whether a site is without a certificate meanwhile, and the CA has not yet missed such a record
     * @param refusals how many orders in a row may have failed for a missing record
     */
    record Waiting(TxtPropagationWait propagation, boolean hurried, int refusals) {}

    /**
     * Prepares the responses without calling the provider.
     *
     * @param test the self-test of HTTP-01, if DNS-01 stands in for that
     */
    Dns01Solver(
            CertificateNames names, ChallengeTxtRecords texts, Waiting waiting, Optional<Http01SelfTestResult> test) {
        this.names = names;
        this.texts = texts;
        this.waiting = waiting;
        this.failed = new FailedChallenge(true, false, test.flatMap(Http01SelfTestResult::failure));
    }

    @Override
    public String type() {
        return "dns-01";
    }

    @Override
    public void prepare() throws OrderException, InterruptedException {
        try {
            texts.zone().zoneOf(PREFIX + names.names().getFirst().replaceFirst("^\\*\\.", ""));
        } catch (ZoneException unknown) {
            throw unpublished(unknown);
        }
    }

    @Override
    public void show(List<Asked> challenges) throws OrderException, InterruptedException {
        try {
            for (Asked asked : challenges) {
                // Note the record before adding it, because a call that fails may still have taken effect.
                added.add(new TxtRecordClient.Text(PREFIX + asked.name(), asked.digest()));
                texts.add(added.getLast());
            }
        } catch (ZoneException refused) {
            throw unpublished(refused);
        }
    }

    @Override
    public void awaitVisible() throws InterruptedException {
        if (!added.isEmpty()) {
            lacking = waiting.propagation().await(texts.zone(), added, waiting.hurried(), waiting.refusals());
        }
    }

    private OrderException unpublished(ZoneException why) {
        String remedy = why.isForeign()
                ? "a wildcard certificate needs its zone at the DNS provider under 'dns:' in watcher.yaml;"
                        + " host the zone at that provider, or put a certificate into certificates.import_dir"
                : "check 'dns:' in watcher.yaml, and that its key or token may change TXT records of " + PREFIX
                        + "NAME";
        return OrderException.local(
                        "the TXT record of the challenge could not be published: " + why.getMessage(), remedy)
                .ofChallenge(failed, remedy);
    }

    @Override
    public OrderException explain(OrderException refusal) {
        if (refusal.kind() != OrderException.Kind.REFUSED || refusal.problem().isEmpty()) {
            return refusal;
        }
        String remedy = lacking.isEmpty()
                ? "check that 'dns:' in watcher.yaml names the zone that the domain's public name servers serve"
                : "the name server " + lacking.getFirst()
                        + " did not show the TXT record to this node: check that it replicates the zone that"
                        + " 'dns:' in watcher.yaml updates";
        return refusal.ofChallenge(failed, AcmeErrorTranslator.isUnanswered(refusal) ? remedy : refusal.remedy());
    }

    @Override
    public void close() {
        try {
            for (TxtRecordClient.Text text : added) {
                texts.remove(text);
            }
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
        }
    }
}
