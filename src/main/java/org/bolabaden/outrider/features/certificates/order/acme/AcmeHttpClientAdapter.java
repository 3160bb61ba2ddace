package org.bolabaden.outrider.features.certificates.order.acme;

import java.io.IOException;
import java.net.Authenticator;
import java.net.CookieHandler;
import java.net.ProxySelector;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpHeaders;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Flow;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSession;
import org.bolabaden.outrider.support.http.BlockingHttpClient;
import org.bolabaden.outrider.support.observe.Version;
import org.bolabaden.outrider.support.time.Deadline;

/** Gives acme4j a {@link BlockingHttpClient} in the shape that it expects, so that any address of the CA serves. */
final class AcmeHttpClientAdapter extends HttpClient {
    private static final int MAX_RESPONSE = 1024 * 1024;
    private static final int MAX_REDIRECTS = 5;
    private static final Set<Integer> REDIRECTS = Set.of(301, 302, 303, 307, 308);

    private final SSLContext tls;
    private final BlockingHttpClient http;
    private final Duration perRequest;
    private final Deadline deadline;

    /** Creates a client whose requests all end by {@code deadline}. */
    AcmeHttpClientAdapter(SSLContext tls, Duration perRequest, Deadline deadline) {
        this.tls = tls;
        this.http = new BlockingHttpClient(tls::getSocketFactory, MAX_RESPONSE);
        this.perRequest = perRequest;
        this.deadline = deadline;
    }

    private record BufferedResponse<T>(HttpRequest request, URI uri, int statusCode, HttpHeaders headers, T body)
            implements HttpResponse<T> {
        @Override
        public Optional<HttpResponse<T>> previousResponse() {
            return Optional.empty();
        }

        @Override
        public Optional<SSLSession> sslSession() {
            return Optional.empty();
        }

        @Override
        public Version version() {
            return Version.HTTP_1_1;
        }
    }

    private record Head(int statusCode, HttpHeaders headers, Version version) implements HttpResponse.ResponseInfo {}

    @Override
    public <T> HttpResponse<T> send(HttpRequest request, HttpResponse.BodyHandler<T> handler) throws IOException {
        Map<String, String> headers = new HashMap<>();
        request.headers().map().forEach((name, values) -> headers.put(name, String.join(", ", values)));
        byte[] body = request.bodyPublisher().map(AcmeHttpClientAdapter::bytes).orElse(new byte[0]);
        Deadline due = perRequest.compareTo(deadline.remaining()) < 0 ? Deadline.after(perRequest) : deadline;
        URI url = request.uri();
        for (int redirects = 0; ; redirects++) {
            BlockingHttpClient.Response response = http.call(request.method(), url, headers, body, due);
            Optional<URI> next = redirect(request, url, response);
            if (next.isEmpty() || redirects == MAX_REDIRECTS) {
                return toResponse(request, url, response, handler);
            }
            url = next.get();
        }
    }

    /** Follows no POST, whose signature covers its URL, and never leaves TLS. */
    private static Optional<URI> redirect(HttpRequest request, URI asked, BlockingHttpClient.Response response) {
        if (request.method().equals("POST") || !REDIRECTS.contains(response.status())) {
            return Optional.empty();
        }
        try {
            return response.headers().getOrDefault("Location", List.of()).stream()
                    .findFirst()
                    .map(asked::resolve)
                    .filter(to ->
                            "https".equals(to.getScheme()) || asked.getScheme().equals(to.getScheme()));
        } catch (IllegalArgumentException noUrl) {
            return Optional.empty();
        }
    }

    private static <T> HttpResponse<T> toResponse(
            HttpRequest request, URI url, BlockingHttpClient.Response response, HttpResponse.BodyHandler<T> handler) {
        HttpHeaders headers = HttpHeaders.of(response.headers(), (name, value) -> true);
        HttpResponse.BodySubscriber<T> reader = handler.apply(new Head(response.status(), headers, Version.HTTP_1_1));
        // The whole body is there, so it is handed over without regard to the reader's demand.
        reader.onSubscribe(new Flow.Subscription() {
            @Override
            public void request(long count) {}

            @Override
            public void cancel() {}
        });
        reader.onNext(List.of(response.body()));
        reader.onComplete();
        return new BufferedResponse<>(
                request,
                url,
                response.status(),
                headers,
                reader.getBody().toCompletableFuture().join());
    }

    private static byte[] bytes(HttpRequest.BodyPublisher body) {
        HttpResponse.BodySubscriber<byte[]> whole = HttpResponse.BodySubscribers.ofByteArray();
        body.subscribe(new Flow.Subscriber<ByteBuffer>() {
            @Override
            public void onSubscribe(Flow.Subscription subscription) {
                whole.onSubscribe(subscription);
            }

            @Override
            public void onNext(ByteBuffer part) {
                whole.onNext(List.of(part));
            }

            @Override
            public void onError(Throwable failure) {
                whole.onError(failure);
            }

            @Override
            public void onComplete() {
                whole.onComplete();
            }
        });
        return whole.getBody().toCompletableFuture().join();
    }

    @Override
    public <T> CompletableFuture<HttpResponse<T>> sendAsync(HttpRequest request, HttpResponse.BodyHandler<T> handler) {
        try {
            return CompletableFuture.completedFuture(send(request, handler));
        } catch (IOException failed) {
            return CompletableFuture.failedFuture(failed);
        }
    }

    @Override
    public <T> CompletableFuture<HttpResponse<T>> sendAsync(
            HttpRequest request, HttpResponse.BodyHandler<T> handler, HttpResponse.PushPromiseHandler<T> pushes) {
        return sendAsync(request, handler);
    }

    @Override
    public Optional<CookieHandler> cookieHandler() {
        return Optional.empty();
    }

    @Override
    public Optional<Duration> connectTimeout() {
        return Optional.of(perRequest);
    }

    @Override
    public Redirect followRedirects() {
        return Redirect.NORMAL;
    }

    @Override
    public Optional<ProxySelector> proxy() {
        return Optional.empty();
    }

    @Override
    public SSLContext sslContext() {
        return tls;
    }

    @Override
    public SSLParameters sslParameters() {
        return tls.getDefaultSSLParameters();
    }

    @Override
    public Optional<Authenticator> authenticator() {
        return Optional.empty();
    }

    @Override
    public Version version() {
        return Version.HTTP_1_1;
    }

    @Override
    public Optional<Executor> executor() {
        return Optional.empty();
    }
}
