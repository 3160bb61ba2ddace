package org.bolabaden.outrider.apply.certificates.order;

import java.util.ArrayList;
import java.util.List;
import org.bolabaden.outrider.apply.dns.update.TextPropagation;
import org.bolabaden.outrider.apply.dns.update.ZoneException;
import org.bolabaden.outrider.apply.dns.update.ZoneTexts;

/**
 * Answers DNS-01 with TXT records, each added and removed by its value: another node's record of the same name stays.
 */
final class DnsAnswers implements ChallengeAnswers {
    private static final String PREFIX = "_acme-challenge.";

    private final ZoneTexts zone;
    private final TextPropagation propagation;
    private final List<ZoneTexts.Text> added = new ArrayList<>();

    DnsAnswers(ZoneTexts zone, TextPropagation propagation) {
        this.zone = zone;
        this.propagation = propagation;
    }

    @Override
    public String type() {
        return "dns-01";
    }

    @Override
    public void show(List<Asked> challenges) throws OrderException, InterruptedException {
        try {
            for (Asked asked : challenges) {
                // Note the record before adding it, because a call that fails may still have taken effect.
                added.add(new ZoneTexts.Text(PREFIX + asked.name(), asked.digest()));
                zone.add(added.getLast());
            }
            if (!added.isEmpty()) {
                propagation.await(zone, added);
            }
        } catch (ZoneException failed) {
            throw OrderException.local(
                    "the TXT record of the challenge could not be published: " + failed.getMessage(),
                    "check dns:, and that its key or token may change TXT records of " + PREFIX + "NAME");
        }
    }

    @Override
    public void close() {
        for (ZoneTexts.Text text : added) {
            try {
                zone.remove(text);
            } catch (ZoneException stays) {
                // A leftover TXT record is harmless: it neither answers nor blocks a later challenge.
            } catch (InterruptedException stopped) {
                Thread.currentThread().interrupt();
            }
        }
    }
}
