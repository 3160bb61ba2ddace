package org.bolabaden.outrider.features.certificates.order;

import io.quarkus.runtime.annotations.RegisterForReflection;
import java.util.List;
import org.bolabaden.outrider.features.dns.update.TxtRecordClient;
import org.bolabaden.outrider.support.json.JsonRecord;

/** The TXT records of DNS-01 that this node may have in DNS, as they are saved. */
@RegisterForReflection(ignoreNested = false)
record ChallengeTxtRecordsJson(List<Noted> texts) implements JsonRecord {

    record Noted(String name, String value) {}

    static ChallengeTxtRecordsJson of(List<TxtRecordClient.Text> texts) {
        return new ChallengeTxtRecordsJson(
                texts.stream().map(text -> new Noted(text.name(), text.value())).toList());
    }

    /** Returns the records of challenges, so that a damaged file removes no other. */
    List<TxtRecordClient.Text> toTexts() {
        return texts.stream()
                .filter(noted -> noted.name().matches("_acme-challenge\\.[a-z0-9.-]{1,240}")
                        && noted.value().matches("[A-Za-z0-9_-]{43}"))
                .map(noted -> new TxtRecordClient.Text(noted.name(), noted.value()))
                .toList();
    }
}
