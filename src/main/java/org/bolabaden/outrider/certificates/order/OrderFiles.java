package org.bolabaden.outrider.certificates.order;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.util.Optional;
import org.bolabaden.outrider.files.AtomicFile;
import org.bolabaden.outrider.files.DurableDirectory;
import org.bolabaden.outrider.files.StateFile;
import org.bolabaden.outrider.observe.Event;
import org.bolabaden.outrider.observe.EventSink;

/** What ordering keeps in the state directory: the key of this node's account, and its {@link OrderReport}. */
final class OrderFiles {
    private final Path directory;
    private final Path account;
    private final Path orders;
    private final EventSink events;
    private final StateFile disk;
    private String saved = "";

    OrderFiles(Path stateDirectory, EventSink events) {
        this.directory = stateDirectory.resolve("certificates").resolve("orders");
        this.account = directory.resolve("account.pem");
        this.orders = directory.resolve("orders.json");
        this.events = events;
        this.disk =
                new StateFile(events, "after a restart, this node would not know its account and its failed orders");
    }

    /** The key that was kept, or else a new one. A new account costs nothing but the next renewal's freedom from limits. */
    KeyPair account() {
        try {
            return OrderKeys.read(Files.readString(account, StandardCharsets.ISO_8859_1));
        } catch (NoSuchFileException first) {
            return newAccount();
        } catch (IOException | GeneralSecurityException unusable) {
            // Not its words, which may repeat a part of the key.
            events.emit(Event.warn("state_unreadable").reason(account + " is no key; this node makes a new account"));
            return newAccount();
        }
    }

    private KeyPair newAccount() {
        KeyPair key = OrderKeys.fresh();
        write(account, OrderKeys.text(key));
        return key;
    }

    /** What an earlier process knew of that authority. */
    OrderReport read(OrderReport empty) {
        Optional<OrderReport> kept = Optional.empty();
        try {
            kept = OrderReportJson.read(Files.readString(orders));
        } catch (NoSuchFileException first) {
            return empty;
        } catch (IOException unreadable) {
            // Told below, like a file that is damaged.
        }
        if (kept.isEmpty()) {
            events.emit(Event.warn("state_unreadable")
                    .reason(orders + " is damaged; earlier orders are known once the peers answer"));
        }
        return kept.filter(report -> report.authority().equals(empty.authority()))
                .map(report -> empty.remembering(report.claim(), report.history()))
                .orElse(empty);
    }

    /** Writes it, if it has changed. */
    void save(OrderReport report) {
        String text = OrderReportJson.write(report);
        if (!text.equals(saved) && write(orders, text)) {
            saved = text;
        }
    }

    private boolean write(Path file, String text) {
        return disk.write(() -> {
            DurableDirectory.makePrivate(directory);
            AtomicFile.keep(file, text.getBytes(StandardCharsets.UTF_8));
        });
    }
}
