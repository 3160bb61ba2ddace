package org.bolabaden.outrider.features.dns.update;

import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.net.Socket;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import org.bolabaden.outrider.support.names.BlockingHappyEyeballs;
import org.bolabaden.outrider.support.names.Endpoint;
import org.bolabaden.outrider.support.time.Deadline;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Flags;
import org.xbill.DNS.Message;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Record;
import org.xbill.DNS.Update;

/**
 * A client for one name server. It uses TCP, because updates and their responses do not always fit into a datagram, and
 * because a response is harder to forge.
 */
record NameServerClient(Endpoint endpoint) {
    private static final Duration DEADLINE = Duration.ofSeconds(5);

    private static final Map<Integer, String> RCODES = Map.of(
            1, "FORMERR: it does not understand the message",
            2, "SERVFAIL: the server failed, its log says why",
            3, "NXDOMAIN",
            4, "NOTIMP: the server does not support dynamic updates",
            5, "REFUSED: the server denies the request; add allow-update or an update-policy for the key",
            6, "YXDOMAIN",
            7, "YXRRSET",
            8, "NXRRSET",
            9, "NOTAUTH: the server is not the primary of the zone, or rejects the TSIG key",
            10, "NOTZONE: a name is not in the zone");

    /** Returns the name of a response code, with an explanation if there is one. */
    static String describe(int rcode) {
        return RCODES.getOrDefault(rcode, "code " + rcode);
    }

    /** Queries the records of a name and type. */
    Message query(String name, int type, Optional<TsigKey> key) throws IOException {
        Message query = Message.newQuery(Record.newRecord(DnsRecords.name(name), type, DClass.IN));
        query.getHeader().unsetFlag(Flags.RD);
        return exchange(query, key);
    }

    /** Sends a dynamic update, and returns the response code. */
    int update(Update update, Optional<TsigKey> key) throws IOException {
        return exchange(update, key).getRcode();
    }

    private Message exchange(Message request, Optional<TsigKey> key) throws IOException {
        try (Socket socket = BlockingHappyEyeballs.connect(
                endpoint.host(), endpoint.port(), Optional.empty(), Deadline.after(DEADLINE))) {
            socket.setSoTimeout((int) DEADLINE.toMillis());
            key.ifPresent(known -> known.signer().apply(request, null));
            byte[] bytes = send(socket, request.toWire());
            Message response = read(bytes);
            if (response.getHeader().getID() != request.getHeader().getID()) {
                throw new IOException("the DNS response does not match the query");
            }
            // An error about the key itself has no signature that could be verified.
            if (key.isPresent() && (response.getRcode() != Rcode.NOTAUTH || response.getTSIG() != null)) {
                key.get().verify(response, bytes, request);
            }
            return response;
        } catch (SocketTimeoutException late) {
            throw new IOException("no answer within " + DEADLINE.toSeconds() + " s", late);
        } catch (SocketException | EOFException | UnknownHostException gone) {
            // All these failures get the same message, so that the outage is reported only once.
            throw new IOException("it cannot be reached over TCP; start it, or correct dns.server", gone);
        }
    }

    /** dnsjava's own transport would keep a thread, and try one address. */
    private static byte[] send(Socket socket, byte[] message) throws IOException {
        socket.getOutputStream()
                .write(ByteBuffer.allocate(Short.BYTES + message.length)
                        .putShort((short) message.length)
                        .put(message)
                        .array());
        DataInputStream in = new DataInputStream(socket.getInputStream());
        byte[] response = new byte[in.readUnsignedShort()];
        in.readFully(response);
        return response;
    }

    static Message read(byte[] response) throws IOException {
        try {
            return new Message(response);
        } catch (IOException | RuntimeException malformed) {
            throw new IOException("the DNS response is malformed", malformed);
        }
    }
}
