package org.bolabaden.outrider.damage;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.blackbox.Pki;
import org.bolabaden.outrider.endtoend.rig.Daemon;
import org.bolabaden.outrider.endtoend.rig.FleetNode;
import org.bolabaden.outrider.endtoend.rig.YamlFile;

/** Derives every single change from the parts of a set-up, and draws some of them. */
final class Damages {
    /** Marks a line by which the test watches Outrider. It is never damaged. */
    static final String INSTRUMENT = " # instrument";

    private static final Map<String, Integer> MODES = new TreeMap<>(Map.of("a-r", 0444, "a-w", 0222, "go-rwx", 077));

    private final List<Damage> all = new ArrayList<>();
    private final Map<Damage, BooleanSupplier> conditions = new HashMap<>();

    /** Adds the slips in a text. {@code save} puts a text in force. */
    void ofText(String part, String text, Consumer<String> save) {
        List<String> lines = text.lines().toList();
        for (Typo typo : Typo.allIn(text)) {
            if (!lines.get(typo.line()).endsWith(INSTRUMENT)) {
                add(part, typo, text, save);
            }
        }
    }

    private Damage add(String part, Typo typo, String text, Consumer<String> save) {
        all.add(new Damage(
                typo.kind(),
                part,
                typo.toString(),
                () -> save.accept(typo.appliedTo(text)),
                () -> save.accept(text),
                name -> names(text, name) && !names(typo.appliedTo(text), name)));
        return all.getLast();
    }

    /**
     * Like {@link #ofFile}, for a program that refuses most slips and then goes on as before. All refused slips are one
     * part. Of the others, each section's are a part.
     */
    void ofSections(FleetNode node, Path path, Runnable load, Predicate<String> accepts) {
        YamlFile file = new YamlFile(path);
        String whole = file.text();
        Consumer<String> save = text -> {
            file.edit(_ -> text);
            load.run();
        };
        String section = "";
        for (Typo typo : Typo.allIn(whole)) {
            section = typo.before().startsWith(" ") ? section : typo.before().replace(' ', '_');
            conditions.put(
                    add(part(node, path) + "#" + section, typo, whole, save),
                    () -> accepts.test(typo.appliedTo(whole)));
            conditions.put(add(part(node, path), typo, whole, save), () -> !accepts.test(typo.appliedTo(whole)));
        }
        ofModes(node, path, load);
    }

    private static boolean names(String text, String name) {
        return Pattern.compile("(?m)^[^#\\n]*(?<![\\w.])" + Pattern.quote(name) + "(?![\\w.])")
                .matcher(text)
                .find();
    }

    /** Adds the slips in a file, and the loss of its modes. {@code load} is what its owner does after an edit. */
    void ofFile(FleetNode node, Path path, Runnable load) {
        YamlFile file = new YamlFile(path);
        ofText(part(node, path), file.text(), text -> {
            file.edit(_ -> text);
            load.run();
        });
        ofModes(node, path, load);
    }

    /** Adds the loss of each mode that those files, directories or sockets have. */
    void ofModes(FleetNode node, Stream<Path> paths) {
        paths.forEach(path -> ofModes(node, path, () -> {}));
    }

    private void ofModes(FleetNode node, Path path, Runnable load) {
        int whole = mode(path);
        Consumer<Integer> set = mode -> {
            Pki.Programs.run(node.directory(), "chmod", Integer.toOctalString(mode), path.toString());
            load.run();
        };
        MODES.forEach((taken, bits) -> {
            if ((whole & bits) != 0) {
                all.add(new Damage(
                        Damage.Kind.MODE_TAKEN,
                        part(node, path),
                        taken,
                        () -> set.accept(whole & ~bits),
                        () -> set.accept(whole)));
            }
        });
    }

    private static int mode(Path path) {
        try {
            return (int) Files.getAttribute(path, "unix:mode") & 07777;
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    private static String part(FleetNode node, Path path) {
        return node + ":" + node.directory().relativize(path);
    }

    void ofProgram(FleetNode node, String name, Daemon program) {
        ofProgram(node, name, program, program::kill, program::start);
    }

    void ofProgram(FleetNode node, String name, Daemon program, Runnable stop, Runnable start) {
        all.add(new Damage(Damage.Kind.PROGRAM_STOPPED, node + ":" + name, "", stop, start));
        all.add(new Damage(
                Damage.Kind.PROGRAM_FROZEN,
                node + ":" + name,
                "",
                () -> Owner.signalAll(program, "STOP"),
                () -> Owner.signalAll(program, "CONT")));
    }

    /**
     * The kinds take turns. Within a kind each part is as likely as any other, however long its text is. No change
     * comes twice.
     */
    List<Damage> draw(long seed, int count) {
        SplittableRandom random = new SplittableRandom(seed);
        List<Damage> left = new ArrayList<>(all);
        List<Damage> drawn = new ArrayList<>();
        for (int turn = 0; drawn.size() < count && !left.isEmpty(); turn++) {
            Damage.Kind kind = Damage.Kind.values()[turn % Damage.Kind.values().length];
            List<List<Damage>> parts = new ArrayList<>(left.stream()
                    .filter(damage -> damage.kind() == kind)
                    .collect(Collectors.groupingBy(Damage::part, TreeMap::new, Collectors.toList()))
                    .values());
            int before = drawn.size();
            while (drawn.size() == before && !parts.isEmpty()) {
                takeOne(parts.remove(random.nextInt(parts.size())), left, random)
                        .ifPresent(drawn::add);
            }
        }
        return drawn;
    }

    private Optional<Damage> takeOne(List<Damage> ofPart, List<Damage> left, SplittableRandom random) {
        while (!ofPart.isEmpty()) {
            Damage next = ofPart.remove(random.nextInt(ofPart.size()));
            left.remove(next);
            if (applies(next)) {
                return Optional.of(next);
            }
        }
        return Optional.empty();
    }

    private boolean applies(Damage damage) {
        return conditions.getOrDefault(damage, () -> true).getAsBoolean();
    }

    List<Damage> matching(String pattern) {
        return all.stream()
                .filter(damage -> damage.toString().matches(pattern) && applies(damage))
                .toList();
    }
}
