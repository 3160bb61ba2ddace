package org.bolabaden.outrider.features.otlp.export;

import io.opentelemetry.common.ComponentLoader;
import io.opentelemetry.sdk.common.CompletableResultCode;
import io.opentelemetry.sdk.common.export.HttpResponse;
import io.opentelemetry.sdk.common.export.HttpSender;
import io.opentelemetry.sdk.common.export.HttpSenderConfig;
import io.opentelemetry.sdk.common.export.HttpSenderProvider;
import io.opentelemetry.sdk.common.export.MessageWriter;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import javax.net.ssl.SSLException;
import org.bolabaden.outrider.support.http.BlockingHttpClient;
import org.bolabaden.outrider.support.time.Backoff;
import org.bolabaden.outrider.support.time.Deadline;
import org.bolabaden.outrider.support.tls.SystemTrustManager;

/**
 * Posts what the SDK has encoded. It replaces the SDK's own sender, which tries only the first address of a name. The
 * SDK waits for each export of a signal before it begins the next, which bounds the threads.
 */
final class OtlpSender implements HttpSender {
    private static final int MAX_RESPONSE = 64 * 1024;

    // OTLP/HTTP has a client repeat a request after these statuses.
    private static final Set<Integer> REPEATED = Set.of(429, 502, 503, 504);

    private final Backoff pauses = new Backoff(Duration.ofSeconds(1), Duration.ofSeconds(2));
    private final BlockingHttpClient client = new BlockingHttpClient(SystemTrustManager::sockets, MAX_RESPONSE);
    private final HttpSenderConfig config;

    private OtlpSender(HttpSenderConfig config) {
        this.config = config;
    }

    /** Returns the loader by which an exporter finds this sender, and no other. */
    static ComponentLoader loader() {
        HttpSenderProvider provider = OtlpSender::new;
        return new ComponentLoader() {
            @Override
            public <T> Iterable<T> load(Class<T> type) {
                return type.isInstance(provider) ? List.of(type.cast(provider)) : List.of();
            }
        };
    }

    private record Received(BlockingHttpClient.Response response) implements HttpResponse {
        @Override
        public int getStatusCode() {
            return response.status();
        }

        @Override
        public String getStatusMessage() {
            return String.valueOf(response.status());
        }

        @Override
        public byte[] getResponseBody() {
            byte[] bytes = new byte[response.body().remaining()];
            response.body().get(0, bytes);
            return bytes;
        }
    }

    @Override
    public void send(MessageWriter message, Consumer<HttpResponse> answered, Consumer<Throwable> failed) {
        Thread.ofPlatform().name("otlp-sender").daemon().start(() -> {
            try {
                ByteArrayOutputStream body = new ByteArrayOutputStream(message.getContentLength());
                message.writeMessage(body);
                answered.accept(new Received(deliver(body.toByteArray())));
            } catch (IOException | InterruptedException | RuntimeException failure) {
                failed.accept(failure);
            }
        });
    }

    private BlockingHttpClient.Response deliver(byte[] body) throws IOException, InterruptedException {
        Map<String, String> headers = new HashMap<>(Map.of("Content-Type", config.getContentType()));
        config.getHeadersSupplier().get().forEach((name, values) -> headers.put(name, String.join(", ", values)));
        Deadline deadline = Deadline.after(config.getTimeout());
        for (int failures = 1; ; failures++) {
            Duration pause = pauses.after(failures);
            try {
                BlockingHttpClient.Response response =
                        client.call("POST", config.getEndpoint(), headers, body, deadline);
                if (!REPEATED.contains(response.status()) || !hasTimeAfter(pause, deadline)) {
                    return response;
                }
            } catch (IOException failure) {
                if (failure instanceof SSLException || !hasTimeAfter(pause, deadline)) {
                    throw failure;
                }
            }
            Thread.sleep(pause);
        }
    }

    private static boolean hasTimeAfter(Duration pause, Deadline deadline) {
        return deadline.remaining().compareTo(pause) > 0;
    }

    @Override
    public CompletableResultCode shutdown() {
        return CompletableResultCode.ofSuccess();
    }
}
