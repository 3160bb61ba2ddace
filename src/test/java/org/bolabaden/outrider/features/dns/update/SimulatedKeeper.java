package org.bolabaden.outrider.features.dns.update;

import java.util.List;
import java.util.function.Supplier;
import org.bolabaden.outrider.features.dns.records.DesiredRecords;
import org.bolabaden.outrider.features.dns.records.DnsStatus;
import org.bolabaden.outrider.features.dns.records.ZoneChange;
import org.bolabaden.outrider.features.dns.records.ZonePlanner;

/** One look of the product's keeper of records at a simulated zone. */
public final class SimulatedKeeper {
    /** How such a look ended. */
    public enum Outcome {
        /** The zone is as it should be, or waits for others. */
        SETTLED,
        /** The provider failed, or another writer kept changing the zone. */
        FAILED
    }

    private SimulatedKeeper() {}

    /** Brings the zone to what is wanted, as far as the rules let it. */
    public static Outcome look(DnsZoneClient zone, List<String> names, Supplier<DesiredRecords> wanted) {
        ZoneReconciler.Listener nobody = new ZoneReconciler.Listener() {
            @Override
            public void read(List<DnsStatus.OfSet> sets) {
                // The zone itself is looked at.
            }

            @Override
            public void made(ZoneChange change) {
                // The zone itself is looked at.
            }
        };
        try {
            new ZoneReconciler(zone, names, wanted, ZonePlanner::plan, nobody).run();
            return Outcome.SETTLED;
        } catch (ZoneException failed) {
            return Outcome.FAILED;
        } catch (InterruptedException never) {
            throw new IllegalStateException("nobody interrupts a simulation", never);
        }
    }
}
