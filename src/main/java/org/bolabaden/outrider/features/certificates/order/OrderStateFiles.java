package org.bolabaden.outrider.features.certificates.order;

import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import org.bolabaden.outrider.features.certificates.order.acme.AcmeKeyPairs;
import org.bolabaden.outrider.features.dns.update.TxtRecordClient;
import org.bolabaden.outrider.support.events.Event;
import org.bolabaden.outrider.support.events.EventSink;
import org.bolabaden.outrider.support.files.AtomicFile;
import org.bolabaden.outrider.support.files.DurableDirectory;
import org.bolabaden.outrider.support.files.FailureReportingStateWriter;
import org.bolabaden.outrider.support.files.StateFile;
import org.jspecify.annotations.Nullable;

/**
 * The files for ordering in the state directory: this node's ACME account, its {@link NodeCertificateOrderStatus}, its
 * unfinished orders, and its TXT records.
 */
final class OrderStateFiles {
    private static final StateFile<NodeCertificateOrderStatusJson> ORDERS =
            StateFile.of(NodeCertificateOrderStatusJson.class, "orders");
    private static final StateFile<ChallengeTxtRecordsJson> TEXTS =
            StateFile.of(ChallengeTxtRecordsJson.class, "TXT records");
    private static final StateFile<AccountUrlJson> ACCOUNT_URL = StateFile.of(AccountUrlJson.class, "an account's URL");
    private static final StateFile<UnfinishedOrdersJson> UNFINISHED =
            StateFile.of(UnfinishedOrdersJson.class, "unfinished orders");

    private final Path directory;
    private final Path account;
    private final Path accountUrl;
    private final Path orders;
    private final Path unfinished;
    private final Path texts;
    private final EventSink events;
    private final FailureReportingStateWriter disk;
    private @Nullable NodeCertificateOrderStatusJson saved;
    // Only the ordering thread uses this field.
    private @Nullable List<TxtRecordClient.Text> noted;

    OrderStateFiles(Path stateDirectory, EventSink events) {
        this.directory = stateDirectory.resolve("certificates").resolve("orders");
        this.account = directory.resolve("account.pem");
        this.accountUrl = directory.resolve("account.json");
        this.unfinished = directory.resolve("unfinished.json");
        this.orders = directory.resolve("orders.json");
        this.texts = directory.resolve("texts.json");
        this.events = events;
        this.disk = new FailureReportingStateWriter(
                events, "after a restart, this node would forget its ACME account and its failed certificate requests");
    }

    /**
     * Returns the saved account key, or else a new one. A new account only loses the next renewal's exemption from rate
     * limits.
     */
    KeyPair account() {
        try {
            return AcmeKeyPairs.read(Files.readString(account, StandardCharsets.ISO_8859_1));
        } catch (NoSuchFileException first) {
            return newAccount();
        } catch (IOException | GeneralSecurityException unusable) {
            // The exception's message is left out, because it may quote part of the key.
            events.emit(Event.warn("state_unreadable")
                    .reason(account + " is not a valid key; this node creates a new account at the CA"));
            return newAccount();
        }
    }

    /** Makes a new account key, which replaces the saved one. */
    KeyPair newAccount() {
        KeyPair key = AcmeKeyPairs.fresh();
        write(() -> AtomicFile.keep(account, AcmeKeyPairs.text(key).getBytes(StandardCharsets.UTF_8)));
        return key;
    }

    /** Returns the saved URL of the account with that {@link AcmeAccount#id}. */
    Optional<URI> accountUrl(String id) {
        return ACCOUNT_URL
                .readIfIntact(
                        accountUrl,
                        known -> Optional.of(URI.create(known.url()))
                                .filter(url ->
                                        url.getHost() != null && known.account().equals(id)))
                .flatMap(url -> url);
    }

    void saveAccountUrl(String id, URI url) {
        write(() -> ACCOUNT_URL.write(accountUrl, new AccountUrlJson(id, url.toString())));
    }

    List<UnfinishedOrder> unfinished() {
        return UNFINISHED
                .readIfIntact(unfinished, UnfinishedOrdersJson::toOrders)
                .orElse(List.of());
    }

    void saveUnfinished(Collection<UnfinishedOrder> all) {
        write(() -> {
            if (all.isEmpty()) {
                Files.deleteIfExists(unfinished);
            } else {
                UNFINISHED.write(unfinished, UnfinishedOrdersJson.of(all));
            }
        });
    }

    /** Reads the order state that an earlier process saved for the same CA. */
    NodeCertificateOrderStatus read(NodeCertificateOrderStatus empty) {
        try {
            return ORDERS.read(orders, NodeCertificateOrderStatusJson::toReport)
                    .filter(report -> report.ca().equals(empty.ca()))
                    .map(report -> empty.remembering(report.claim(), report.history()))
                    .orElse(empty);
        } catch (IOException damaged) {
            events.emit(Event.warn("state_unreadable")
                    .reason(orders
                            + " is damaged; this node recovers the history of certificate requests from its peers"));
            return empty;
        }
    }

    /** Saves the report if it has changed. */
    void save(NodeCertificateOrderStatus report) {
        NodeCertificateOrderStatusJson next = NodeCertificateOrderStatusJson.of(report);
        if (!next.equals(saved) && write(() -> ORDERS.write(orders, next))) {
            saved = next;
        }
    }

    /** Returns the TXT records of challenges that this node may have in DNS. */
    List<TxtRecordClient.Text> texts() {
        if (noted == null) {
            noted = TEXTS.readIfIntact(texts, ChallengeTxtRecordsJson::toTexts).orElse(List.of());
        }
        return noted;
    }

    void saveTexts(List<TxtRecordClient.Text> all) {
        if (!all.equals(noted)) {
            noted = all;
            write(() -> TEXTS.write(texts, ChallengeTxtRecordsJson.of(all)));
        }
    }

    private synchronized boolean write(FailureReportingStateWriter.Writing writing) {
        return disk.write(() -> {
            DurableDirectory.makePrivate(directory);
            writing.write();
        });
    }
}
