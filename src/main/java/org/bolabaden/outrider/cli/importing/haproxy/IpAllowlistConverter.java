package org.bolabaden.outrider.cli.importing.haproxy;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.bolabaden.outrider.cli.importing.draft.ImportedServiceDraft;
import org.bolabaden.outrider.cli.importing.haproxy.Acl.Truth;
import org.bolabaden.outrider.core.config.values.AddressRange;

/** Converts a refusal of haproxy.cfg that goes by the client's address into the key {@code allow}. Pure. */
final class IpAllowlistConverter {
    private IpAllowlistConverter() {}

    /**
     * Returns the address lists that a client must all be in to pass.
     *
     * @return empty if the refusal tests anything else, such as a list of addresses that are kept out
     */
    static Optional<List<List<String>>> of(Acl refused) {
        if (refused.equals(Truth.FALSE)) {
            return Optional.of(List.of());
        }
        List<List<String>> lists = new ArrayList<>();
        for (Acl reason : refused instanceof Acl.Any any ? any.parts() : List.of(refused)) {
            Acl passes = reason.negated();
            List<Acl> tests = passes instanceof Acl.Any any ? any.parts() : List.of(passes);
            if (!tests.stream().allMatch(Acl.Source.class::isInstance)) {
                return Optional.empty();
            }
            lists.add(tests.stream()
                    .flatMap(test -> ((Acl.Source) test).ranges().stream())
                    .distinct()
                    .toList());
        }
        return Optional.of(lists);
    }

    /** Restricts the imported service's {@code allow} list to the addresses that are also in these ranges. */
    static void narrow(ImportedServiceDraft draft, List<String> ranges) {
        List<String> before =
                draft.keys.path("allow").valueStream().map(JsonNode::asText).toList();
        List<String> both = before.isEmpty()
                ? ranges
                : Stream.concat(within(before, ranges), within(ranges, before))
                        .distinct()
                        .toList();
        draft.keys.remove("allow");
        draft.list("allow", both.isEmpty() ? List.of(ImportedServiceDraft.NO_CLIENT) : both);
    }

    private static Stream<String> within(List<String> some, List<String> others) {
        return some.stream()
                .filter(range -> AddressRange.parse(range).orElseThrow().isWithin(others));
    }
}
