package org.bolabaden.outrider.features.outputs.haproxy.files;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Supplier;
import org.bolabaden.outrider.core.config.settings.ProxyKind;
import org.bolabaden.outrider.core.haproxy.cfg.BindAddress;
import org.bolabaden.outrider.features.outputs.render.check.CandidateOutput;
import org.bolabaden.outrider.features.outputs.render.check.OutputCheck;

/**
 * Finds the errors that {@code haproxy -c} cannot: an address that is not this machine's, a port that another program
 * holds, and a port that is bound twice. HAProxy would try for 2 s and then go on with its old file.
 *
 * <p>Each address that the files on disk do not bind yet is tried by {@link TrialPortBinder}, unless HAProxy runs in
 * another network namespace.
 */
public final class BindAddressAvailabilityCheck implements OutputCheck {
    private final NetworkNamespaceCheck network;

    /**
     * Creates the check of bind addresses.
     *
     * @param worker the process id of HAProxy's worker; while it is unknown, HAProxy is assumed to share our network
     */
    public BindAddressAvailabilityCheck(Supplier<OptionalLong> worker) {
        this.network = new NetworkNamespaceCheck(worker);
    }

    @Override
    public List<String> errors(List<CandidateOutput> candidates) {
        List<CandidateOutput> ours = candidates.stream()
                .filter(candidate -> candidate.proxy() == ProxyKind.HAPROXY)
                .toList();
        List<String> errors = new ArrayList<>();
        Set<BindAddress> known = onDisk(ours);
        Map<BindAddress, Path> seen = new HashMap<>();
        TrialPortBinder binder = new TrialPortBinder();
        boolean sameNetwork = network.isOurs();
        for (CandidateOutput candidate : ours) {
            Path output = candidate.template().output();
            for (BindAddress bind : BindAddress.parse(candidate.text())) {
                Path first = seen.putIfAbsent(bind, output);
                if (first != null) {
                    errors.add(output + ": bind " + bind + ": is bound twice, "
                            + (first.equals(output) ? "earlier in this file" : "also in " + first)
                            + "; give one of them another port or address");
                } else if (sameNetwork && !known.contains(bind)) {
                    binder.fault(bind, known).ifPresent(fault -> errors.add(output + ": bind " + bind + ": " + fault));
                }
            }
        }
        return errors;
    }

    /** Returns the addresses that HAProxy's files on disk bind already; a bind may move from one file to another. */
    private static Set<BindAddress> onDisk(List<CandidateOutput> candidates) {
        Set<BindAddress> known = new HashSet<>();
        for (CandidateOutput candidate : candidates) {
            try {
                known.addAll(
                        BindAddress.parse(Files.readString(candidate.template().output())));
            } catch (NoSuchFileException first) {
                // The file does not exist yet, so all its binds are new.
            } catch (IOException unreadable) {
                // All binds of an unreadable file count as new and are tested. That is harmless: HAProxy's own sockets
                // do not block a test bind.
            }
        }
        return known;
    }
}
