package org.bolabaden.outrider.features.certificates.order;

import io.quarkus.runtime.annotations.RegisterForReflection;
import java.net.URI;
import java.security.GeneralSecurityException;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import org.bolabaden.outrider.features.certificates.order.acme.AcmeKeyPairs;
import org.bolabaden.outrider.features.certificates.order.acme.OrderHandle;
import org.bolabaden.outrider.features.fleet.certificates.CertificateNames;
import org.bolabaden.outrider.support.json.JsonRecord;

/** The {@link UnfinishedOrder}s as they are saved, with their private keys. */
@RegisterForReflection(ignoreNested = false)
record UnfinishedOrdersJson(List<Saved> orders) implements JsonRecord {

    record Saved(
            List<String> names, String url, String key, String account, String challenge, String renews, long since) {
        static Saved of(UnfinishedOrder order) {
            OrderHandle handle = order.handle();
            return new Saved(
                    handle.names().names(),
                    handle.url().toString(),
                    AcmeKeyPairs.text(handle.key()),
                    order.account(),
                    order.challenge(),
                    order.renews(),
                    order.since().getEpochSecond());
        }

        UnfinishedOrder toOrder() {
            try {
                OrderHandle handle =
                        new OrderHandle(new CertificateNames(names), URI.create(url), AcmeKeyPairs.read(key));
                return new UnfinishedOrder(handle, account, challenge, renews, Instant.ofEpochSecond(since));
            } catch (GeneralSecurityException damaged) {
                throw new IllegalArgumentException("a key is damaged", damaged);
            }
        }

        @Override
        public String toString() {
            return url;
        }
    }

    static UnfinishedOrdersJson of(Collection<UnfinishedOrder> orders) {
        return new UnfinishedOrdersJson(orders.stream().map(Saved::of).toList());
    }

    List<UnfinishedOrder> toOrders() {
        return orders.stream().map(Saved::toOrder).toList();
    }
}
