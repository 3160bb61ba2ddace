package org.bolabaden.outrider.apply.dns.update;

import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.net.Socket;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.nio.BufferUnderflowException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import org.bolabaden.outrider.support.names.BlockingHappyEyeballs;
import org.bolabaden.outrider.support.names.Endpoint;
import org.bolabaden.outrider.support.time.Deadline;

/**
 * A client for one name server. It uses TCP, because updates and their responses do not always fit into a datagram, and
 * because a response is harder to forge.
 */
record NameServerClient(Endpoint endpoint) {
    private static final Duration DEADLINE = Duration.ofSeconds(5);
    private static final int NOTAUTH = 9;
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
    DnsMessageCodec.Response query(String name, int type, Optional<TsigKey> key) throws IOException {
        return exchange(DnsMessageCodec.query(id(), name, type), key);
    }

    /** Sends a dynamic update for a zone. */
    DnsMessageCodec.Response update(
            String zone, List<DnsResourceRecord> prerequisites, List<DnsResourceRecord> changes, Optional<TsigKey> key)
            throws IOException {
        return exchange(DnsMessageCodec.update(id(), zone, prerequisites, changes), key);
    }

    private static int id() {
        return ThreadLocalRandom.current().nextInt(0x10000);
    }

    private DnsMessageCodec.Response exchange(byte[] message, Optional<TsigKey> key) throws IOException {
        try (Socket socket = BlockingHappyEyeballs.connect(
                endpoint.host(), endpoint.port(), Optional.empty(), Deadline.after(DEADLINE))) {
            socket.setSoTimeout((int) DEADLINE.toMillis());
            if (key.isEmpty()) {
                return send(socket, message);
            }
            TsigKey.Signed signed = key.get().sign(message, System.currentTimeMillis() / 1_000);
            DnsMessageCodec.Response response = send(socket, signed.bytes().array());
            // An error about the key itself has no signature that could be verified.
            if (response.rcode() != NOTAUTH || !response.tsig().isEmpty()) {
                key.get().verify(response, signed.mac(), System.currentTimeMillis() / 1_000);
            }
            return response;
        } catch (SocketTimeoutException late) {
            throw new IOException("no answer within " + DEADLINE.toSeconds() + " s", late);
        } catch (SocketException | EOFException | UnknownHostException gone) {
            // All these failures get the same message, so that the outage is reported only once.
            throw new IOException("it cannot be reached over TCP; start it, or correct dns.server", gone);
        } catch (BufferUnderflowException cut) {
            throw new IOException("the DNS response is truncated", cut);
        }
    }

    private static DnsMessageCodec.Response send(Socket socket, byte[] message) throws IOException {
        socket.getOutputStream().write(new DnsWireFormat().sized(message).toBytes());
        DataInputStream in = new DataInputStream(socket.getInputStream());
        byte[] response = new byte[in.readUnsignedShort()];
        in.readFully(response);
        DnsMessageCodec.Response read = DnsMessageCodec.read(response);
        int id = ((message[0] & 0xff) << 8) | (message[1] & 0xff);
        if (read.id() != id) {
            throw new IOException("the DNS response does not match the query");
        }
        return read;
    }
}
