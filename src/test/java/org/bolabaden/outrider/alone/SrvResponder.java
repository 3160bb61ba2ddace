package org.bolabaden.outrider.alone;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.datagram.DatagramSocket;
import java.util.List;
import java.util.stream.Stream;

/** A DNS server on loopback. Like Consul, it sends each backend's SRV records together with their addresses. */
record SrvResponder(List<DrawnBackend> backends, Ports ports) {
    private static final int HEADER_BYTES = 12;
    private static final short A = 1;
    private static final short SRV = 33;
    private static final short INTERNET = 1;
    private static final short AUTHORITATIVE_RESPONSE = (short) 0x8580;
    // HAProxy maps the 16 bits of a record's weight onto its own 8.
    private static final int WEIGHT_UNIT = 256;

    Future<?> listen(Vertx vertx) {
        DatagramSocket socket = vertx.createDatagramSocket();
        return socket.handler(packet -> socket.send(
                        respond(packet.data()),
                        packet.sender().port(),
                        packet.sender().hostAddress()))
                .listen(ports.dns(), "127.0.0.1");
    }

    private Buffer respond(Buffer query) {
        int end = HEADER_BYTES;
        while (query.getByte(end) != 0) {
            end += query.getByte(end) + 1;
        }
        Buffer name = query.getBuffer(HEADER_BYTES, end + 1);
        short type = query.getShort(end + 1);
        List<DrawnBackend> named = backends.stream()
                .filter(backend -> type == SRV && encode(backend.srvName()).equals(name))
                .toList();
        List<Buffer> responses = type == A
                ? backends.stream()
                        .flatMap(SrvResponder::addressRecords)
                        .filter(record -> record.toString().startsWith(name.toString()))
                        .toList()
                : named.stream().flatMap(this::srvRecords).toList();
        List<Buffer> additional =
                named.stream().flatMap(SrvResponder::addressRecords).toList();
        Buffer response = query.getBuffer(0, 2).appendShort(AUTHORITATIVE_RESPONSE);
        Stream.of(1, responses.size(), 0, additional.size()).forEach(count -> response.appendUnsignedShort(count));
        response.appendBuffer(name).appendShort(type).appendShort(INTERNET);
        Stream.concat(responses.stream(), additional.stream()).forEach(response::appendBuffer);
        return response;
    }

    private Stream<Buffer> srvRecords(DrawnBackend backend) {
        return backend.eachServer()
                .mapToObj(server -> record(
                        encode(backend.srvName()),
                        SRV,
                        Buffer.buffer()
                                .appendUnsignedShort(1)
                                .appendUnsignedShort(
                                        backend.servers().get(server).weight() * WEIGHT_UNIT)
                                .appendUnsignedShort(ports.server())
                                .appendBuffer(encode(backend.host(server)))));
    }

    private static Stream<Buffer> addressRecords(DrawnBackend backend) {
        return backend.eachServer().mapToObj(server -> {
            Buffer address = Buffer.buffer();
            Stream.of(backend.address(server).split("\\."))
                    .forEach(octet -> address.appendUnsignedByte(Short.parseShort(octet)));
            return record(encode(backend.host(server)), A, address);
        });
    }

    private static Buffer record(Buffer name, short type, Buffer data) {
        return name.appendShort(type)
                .appendShort(INTERNET)
                .appendInt(0)
                .appendUnsignedShort(data.length())
                .appendBuffer(data);
    }

    private static Buffer encode(String name) {
        Buffer labels = Buffer.buffer();
        Stream.of(name.split("\\."))
                .forEach(label -> labels.appendByte((byte) label.length()).appendString(label));
        return labels.appendByte((byte) 0);
    }
}
