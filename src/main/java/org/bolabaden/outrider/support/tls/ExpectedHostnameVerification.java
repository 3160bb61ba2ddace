package org.bolabaden.outrider.support.tls;

import io.netty.buffer.ByteBufAllocator;
import io.netty.handler.ssl.ApplicationProtocolNegotiator;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslProvider;
import io.vertx.core.net.SSLEngineOptions;
import io.vertx.core.spi.tls.DefaultSslContextFactory;
import io.vertx.core.spi.tls.SslContextFactory;
import java.util.List;
import javax.net.ssl.SNIHostName;
import javax.net.ssl.SNIServerName;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSessionContext;

/**
 * Makes the JDK's TLS verify a server's certificate against a given name, whatever address the server is reached at.
 * The Redis and mail clients connect to addresses, and give the TLS engine no name.
 */
public final class ExpectedHostnameVerification extends SSLEngineOptions {
    private final String name;

    /**
     * Creates the options for one server.
     *
     * @param name the DNS name or IP address that its certificate must have
     */
    public ExpectedHostnameVerification(String name) {
        this.name = name;
    }

    @Override
    public SSLEngineOptions copy() {
        return new ExpectedHostnameVerification(name);
    }

    @Override
    public SslContextFactory sslContextFactory() {
        return new DefaultSslContextFactory(SslProvider.JDK, false) {
            @Override
            public SslContext create() throws SSLException {
                return new Named(super.create(), name);
            }
        };
    }

    private static final class Named extends SslContext {
        private final SslContext context;
        private final String name;

        private Named(SslContext context, String name) {
            this.context = context;
            this.name = name;
        }

        @Override
        public boolean isClient() {
            return context.isClient();
        }

        @Override
        public List<String> cipherSuites() {
            return context.cipherSuites();
        }

        @Override
        // The deprecated type is unavoidable, because this method is abstract in Netty's base class.
        @SuppressWarnings("deprecation")
        public ApplicationProtocolNegotiator applicationProtocolNegotiator() {
            return context.applicationProtocolNegotiator();
        }

        @Override
        public SSLEngine newEngine(ByteBufAllocator buffers) {
            throw new UnsupportedOperationException("a TLS connection needs the server's host and port");
        }

        @Override
        public SSLEngine newEngine(ByteBufAllocator buffers, String host, int port) {
            SSLEngine engine = context.newEngine(buffers, name, port);
            SSLParameters parameters = engine.getSSLParameters();
            parameters.setEndpointIdentificationAlgorithm("HTTPS");
            serverNames().ifPresent(parameters::setServerNames);
            engine.setSSLParameters(parameters);
            return engine;
        }

        /**
         * Returns the name for SNI, or empty for an IP address, which SNI cannot carry. The certificate is verified
         * either way.
         */
        private java.util.Optional<List<SNIServerName>> serverNames() {
            try {
                return name.matches("[0-9.]+") || name.contains(":")
                        ? java.util.Optional.empty()
                        : java.util.Optional.of(List.of(new SNIHostName(name)));
            } catch (IllegalArgumentException noName) {
                return java.util.Optional.empty();
            }
        }

        @Override
        public SSLSessionContext sessionContext() {
            return context.sessionContext();
        }
    }
}
