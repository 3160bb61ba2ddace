package org.bolabaden.outrider.features.outputs.traefik.check;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Extracts the part of a rendered Traefik file that has to be checked again: the services that differ from an earlier
 * version, and the definitions that all services share. Reading the whole of the largest file takes seconds and makes a
 * gigabyte of garbage. Pure.
 *
 * <p>The file must come from the built-in template. There each definition is indented by four spaces and is named after
 * its service up to the first colon. It refers only to definitions of that service or to shared ones, which are those
 * whose owner has nothing under {@code services}.
 */
final class ChangedServicesExtractor {
    private static final String INDENT = "    ";
    // The middlewares that count a route's hops have the service's name after these prefixes.
    private static final String FIRST_HOP = ":hop1:";
    private static final String SECOND_HOP = ":hop2:";
    // Routes that share their routers have one service, whose name has this prefix.
    private static final String JOINED = ":with:";
    // If more definitions than this were removed, the whole file is checked instead of its changed part, since each
    // removed name costs a search of the file.
    private static final int MAX_REMOVED = 50;

    private ChangedServicesExtractor() {}

    /**
     * A definition, or a section heading if the name is empty.
     *
     * @param section the last section heading before this piece
     */
    private record Piece(String section, String name, String text) {
        String owner() {
            int begin = name.startsWith(FIRST_HOP) || name.startsWith(SECOND_HOP) ? name.indexOf(':', 1) + 1 : 0;
            int colon = name.indexOf(':', name.startsWith(JOINED, begin) ? begin + JOINED.length() : begin);
            return name.substring(begin, colon < 0 ? name.length() : colon);
        }
    }

    /**
     * Returns the changed part as a file of its own; empty if a definition was removed that the rest of the file may
     * refer to.
     */
    static Optional<String> of(String before, String after) {
        List<Piece> pieces = pieces(after);
        Map<String, List<Piece>> old = byOwner(pieces(before));
        Map<String, List<Piece>> now = byOwner(pieces);
        Set<String> changed = new HashSet<>(old.keySet());
        changed.addAll(now.keySet());
        changed.removeIf(owner -> Objects.equals(old.get(owner), now.get(owner)));
        List<String> removed = changed.stream()
                .flatMap(owner -> removed(old.getOrDefault(owner, List.of()), now.getOrDefault(owner, List.of())))
                .toList();
        if (removed.size() > MAX_REMOVED) {
            return Optional.empty();
        }
        Map<Boolean, String> parts =
                parts(pieces, owner -> changed.contains(owner) || isShared(now.getOrDefault(owner, List.of())));
        String rest = parts.getOrDefault(false, "");
        boolean missed =
                removed.stream().anyMatch(name -> rest.contains('"' + name + '"') || rest.contains('"' + name + '@'));
        return missed ? Optional.empty() : Optional.of(parts.getOrDefault(true, ""));
    }

    /**
     * Splits the file's text into the definitions of the desired services (key true) and all others (key false). An
     * empty section would fail the check, so the first service of each section counts as desired.
     */
    private static Map<Boolean, String> parts(List<Piece> pieces, Predicate<String> desired) {
        Set<String> first = new HashSet<>();
        for (int at = 1; at < pieces.size(); at++) {
            if (pieces.get(at - 1).name().isEmpty()) {
                first.add(pieces.get(at).owner());
            }
        }
        return pieces.stream()
                .collect(Collectors.partitioningBy(
                        piece -> first.contains(piece.owner()) || desired.test(piece.owner()),
                        Collectors.mapping(Piece::text, Collectors.joining())));
    }

    private static boolean isShared(List<Piece> owned) {
        return owned.stream()
                .noneMatch(piece ->
                        piece.section().equals("  services:\n") && !piece.name().isEmpty());
    }

    private static Stream<String> removed(List<Piece> before, List<Piece> after) {
        Set<List<String>> there = after.stream()
                .map(piece -> List.of(piece.section(), piece.name()))
                .collect(Collectors.toSet());
        return before.stream()
                .filter(piece -> !there.contains(List.of(piece.section(), piece.name())))
                .map(Piece::name);
    }

    private static Map<String, List<Piece>> byOwner(List<Piece> pieces) {
        return pieces.stream().collect(Collectors.groupingBy(Piece::owner));
    }

    private static List<Piece> pieces(String text) {
        List<Piece> pieces = new ArrayList<>();
        String section = "";
        for (int begin = 0, end; begin < text.length(); begin = end) {
            end = nextLine(text, begin);
            while (text.startsWith(INDENT + " ", end) || text.startsWith(INDENT + "#", end)) {
                end = nextLine(text, end);
            }
            String piece = text.substring(begin, end);
            int quote = piece.startsWith(INDENT + '"') ? piece.indexOf('"', INDENT.length() + 1) : -1;
            if (quote < 0) {
                section = piece.substring(0, nextLine(piece, 0));
            }
            pieces.add(new Piece(section, quote < 0 ? "" : piece.substring(INDENT.length() + 1, quote), piece));
        }
        return pieces;
    }

    private static int nextLine(String text, int from) {
        int end = text.indexOf('\n', from);
        return end < 0 ? text.length() : end + 1;
    }
}
