package org.bolabaden.outrider.core.health.probe.protocols;

import io.netty.handler.codec.http2.Http2Headers;
import io.netty.handler.codec.http2.ReadOnlyHttp2Headers;
import io.netty.util.AsciiString;
import java.io.ByteArrayOutputStream;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import org.bolabaden.outrider.core.config.checks.HealthCheckDefinition;
import org.bolabaden.outrider.core.health.probe.FailureReason.Kind;
import org.jspecify.annotations.Nullable;

/**
 * Asks a gRPC server for its health by a call of {@code grpc.health.v1.Health/Check}. The response is one message,
 * followed by the call's status.
 *
 * <p>The two messages of that protocol are written and read here in protobuf's wire format: {@code HealthCheckRequest
 * {string service = 1;}} and {@code HealthCheckResponse {ServingStatus status = 1;}}, each behind five bytes that say
 * whether it is compressed, and how long it is. They are small enough to need no library.
 */
public final class GrpcProber implements Http2Prober.ResponseHandler {
    /** The gRPC call failed, or the server reports that it is not serving; the detail says which. */
    private static final Kind GRPC = new Kind("grpc");

    /** The largest gRPC response that is accepted; it leaves room for a few unknown fields. */
    static final int MAX_BYTES = 4 * 1024;

    private static final AsciiString PATH = AsciiString.cached("/grpc.health.v1.Health/Check");
    private static final int FIELD_1_TEXT = (1 << 3) | 2;
    private static final int FIELD_1_NUMBER = 1 << 3;

    private final ByteBuffer message = ByteBuffer.allocate(MAX_BYTES);
    private int status;

    /** The gRPC request that each check of a backend sends. */
    public record Source(Http2Prober.Request request) implements Prober.Source {
        public static Source of(HealthCheckDefinition.Grpc check, String authority, boolean tls, String userAgent) {
            ReadOnlyHttp2Headers headers = ReadOnlyHttp2Headers.clientHeaders(
                    true,
                    AsciiString.cached("POST"),
                    PATH,
                    AsciiString.cached(tls ? "https" : "http"),
                    new AsciiString(authority),
                    AsciiString.cached("content-type"),
                    AsciiString.cached("application/grpc"),
                    AsciiString.cached("te"),
                    AsciiString.cached("trailers"),
                    AsciiString.cached("grpc-timeout"),
                    new AsciiString(check.schedule().timeout().toMillis() + "m"),
                    AsciiString.cached("user-agent"),
                    new AsciiString(userAgent));
            return new Source(new Http2Prober.Request(headers, encodeRequest(check.service())));
        }

        @Override
        public Prober begin() {
            return new Http2Prober(request, new GrpcProber());
        }

        @Override
        public boolean saysTheSame(Prober.Source other) {
            return other instanceof Source grpc && request.same(grpc.request);
        }
    }

    @Override
    public NextProberAction headers(Http2Headers headers, boolean last) {
        if (status < 200) {
            NextProberAction begun = begin(headers);
            if (!begun.equals(NextProberAction.LISTEN) || status < 200) {
                return begun;
            }
        }
        return last ? judge(headers.get("grpc-status")) : NextProberAction.LISTEN;
    }

    @Override
    public NextProberAction data(ByteBuffer data, boolean last) {
        if (status < 200 || last || data.remaining() > message.remaining()) {
            // A DATA frame is a protocol error if it precedes the headers, exceeds the size limit, or ends the stream:
            // gRPC must end with trailers that give the status.
            return new NextProberAction.Failed(Kind.PROTOCOL);
        }
        message.put(data);
        return NextProberAction.LISTEN;
    }

    @Override
    public int status() {
        return status;
    }

    private NextProberAction begin(Http2Headers headers) {
        status = Http2StatusCodeParser.of(headers);
        if (status == 0) {
            return new NextProberAction.Failed(Kind.PROTOCOL);
        }
        if (status < 200) {
            return NextProberAction.LISTEN;
        }
        if (status != 200) {
            return new NextProberAction.Failed(Kind.STATUS, Integer.toString(status));
        }
        CharSequence type = headers.get("content-type");
        boolean grpc = type != null && type.toString().startsWith("application/grpc");
        return grpc ? NextProberAction.LISTEN : new NextProberAction.Failed(Kind.PROTOCOL);
    }

    private NextProberAction judge(@Nullable CharSequence code) {
        return switch (code == null ? "" : code.toString()) {
            case "0" -> health(message.flip());
            case "5" -> failed("unknown_service");
            case "12" -> failed("unimplemented");
            case String other when other.matches("[0-9]{1,3}") -> failed("status " + other);
            default -> new NextProberAction.Failed(Kind.PROTOCOL);
        };
    }

    private static NextProberAction failed(String detail) {
        return new NextProberAction.Failed(GRPC, detail);
    }

    /** Encodes the health request for a service; the empty name stands for the whole server. */
    private static ByteBuffer encodeRequest(String service) {
        ByteArrayOutputStream message = new ByteArrayOutputStream();
        byte[] name = service.getBytes(StandardCharsets.UTF_8);
        if (name.length > 0) {
            message.write(FIELD_1_TEXT);
            int rest = name.length;
            for (; rest > 0x7f; rest >>>= 7) {
                message.write((rest & 0x7f) | 0x80);
            }
            message.write(rest);
            message.writeBytes(name);
        }
        return ByteBuffer.allocate(5 + message.size())
                .put((byte) 0)
                .putInt(message.size())
                .put(message.toByteArray())
                .flip()
                .asReadOnlyBuffer();
    }

    /** Judges the health response, which must be one whole message. */
    static NextProberAction health(ByteBuffer message) {
        try {
            boolean compressed = message.get() != 0;
            if (compressed || message.getInt() != message.remaining()) {
                return new NextProberAction.Failed(Kind.PROTOCOL);
            }
            return switch ((int) servingStatus(message)) {
                case 0 -> failed("unknown");
                case 1 -> NextProberAction.PASSED;
                case 2 -> failed("not_serving");
                case 3 -> failed("unknown_service");
                default -> new NextProberAction.Failed(Kind.PROTOCOL);
            };
        } catch (BufferUnderflowException cut) {
            return new NextProberAction.Failed(Kind.PROTOCOL);
        }
    }

    /** Reads the status field. As in protobuf, the last value counts and the default is 0. Returns -1 if malformed. */
    private static long servingStatus(ByteBuffer message) {
        long status = 0;
        while (message.hasRemaining()) {
            long tag = number(message);
            if (tag == FIELD_1_NUMBER) {
                status = number(message);
            } else if (!skip(message, tag)) {
                return -1;
            }
        }
        return status;
    }

    private static boolean skip(ByteBuffer message, long tag) {
        long length = switch ((int) (tag & 7)) {
            case 0 -> {
                number(message);
                yield 0;
            }
            case 1 -> 8;
            case 2 -> number(message);
            case 5 -> 4;
            default -> -1;
        };
        if (length < 0 || length > message.remaining()) {
            return false;
        }
        message.position(message.position() + (int) length);
        return true;
    }

    private static long number(ByteBuffer message) {
        long number = 0;
        for (int shift = 0; shift < 64; shift += 7) {
            byte part = message.get();
            number |= (part & 0x7fL) << shift;
            if (part >= 0) {
                return number;
            }
        }
        throw new BufferUnderflowException();
    }
}
