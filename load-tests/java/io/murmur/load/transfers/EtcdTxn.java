package io.murmur.load.transfers;

import io.murmur.load.codec.GrpcCalls;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/// Builds one `KV.Txn` request for etcd, and parses the replies to such requests. Source: etcd 3.4 `rpc.proto`.
final class EtcdTxn {

    private static final int VARINT = 0;
    private static final int BYTES = 2;
    /// `Compare.target`: the revision of the last change.
    private static final int MOD = 2;

    /// An account as a transaction has read it.
    record Account(long balance, long revision) {}

    private final ByteArrayOutputStream request = new ByteArrayOutputStream();

    /// Lets the transaction succeed only if the key was last changed in this revision.
    void expect(String key, long revision) {
        request.writeBytes(field(1, number(2, MOD), text(3, key), number(6, revision)));
    }

    void read(String key) {
        request.writeBytes(field(2, field(1, text(1, key))));
    }

    /// Reads from the local node, without consulting the leader. The value may be stale.
    void readLocally(String key) {
        request.writeBytes(field(2, field(1, text(1, key), number(7, 1))));
    }

    /// Reads the key if a revision was not as expected.
    void readOnConflict(String key) {
        request.writeBytes(field(3, field(1, text(1, key))));
    }

    void write(String key, long balance) {
        request.writeBytes(field(2, field(2, text(1, key), text(2, Long.toString(balance)))));
    }

    void send(GrpcCalls calls, ByteBuffer out) {
        calls.begin("/etcdserverpb.KV/Txn", request.size(), out);
        out.put(request.toByteArray());
    }

    /// Returns `TxnResponse.succeeded`, which the reply omits if it is false.
    static boolean hasSucceeded(ByteBuffer answer) {
        return !find(answer, 2).isEmpty();
    }

    /// Returns the accounts that a transaction has found, in the order of its reads.
    static List<Account> accounts(ByteBuffer answer) {
        List<Account> accounts = new ArrayList<>();
        for (ByteBuffer response : find(answer, 3)) {
            for (ByteBuffer pair : find(find(response, 1).getFirst(), 2)) {
                String balance = StandardCharsets.US_ASCII
                        .decode(find(pair, 5).getFirst())
                        .toString();
                accounts.add(new Account(
                        Long.parseLong(balance), varint(find(pair, 3).getFirst())));
            }
        }
        return accounts;
    }

    /// Returns the contents of each occurrence of a field. etcd's replies contain only varints and bytes.
    private static List<ByteBuffer> find(ByteBuffer message, int field) {
        List<ByteBuffer> found = new ArrayList<>();
        ByteBuffer in = message.duplicate();
        while (in.hasRemaining()) {
            long tag = varint(in);
            int start = in.position();
            long value = varint(in);
            if ((tag & 7) == BYTES) {
                start = in.position();
                in.position(start + (int) value);
            }
            if (tag >> 3 == field) {
                found.add(in.slice(start, in.position() - start));
            }
        }
        return found;
    }

    private static long varint(ByteBuffer in) {
        long value = 0;
        byte next = -1;
        for (int shift = 0; next < 0; shift += 7) {
            next = in.get();
            value |= (long) (next & 0x7f) << shift;
        }
        return value;
    }

    private static byte[] text(int field, String text) {
        return field(field, text.getBytes(StandardCharsets.US_ASCII));
    }

    private static byte[] field(int field, byte[]... parts) {
        int bytes = 0;
        for (byte[] part : parts) {
            bytes += part.length;
        }
        ByteArrayOutputStream out = head(field, BYTES, bytes);
        for (byte[] part : parts) {
            out.writeBytes(part);
        }
        return out.toByteArray();
    }

    private static byte[] number(int field, long value) {
        return head(field, VARINT, value).toByteArray();
    }

    /// Encodes the tag of a field, followed by its value or length.
    private static ByteArrayOutputStream head(int field, int type, long value) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        out.write((field << 3) | type);
        long rest = value;
        for (; rest > 0x7f; rest >>>= 7) {
            out.write((int) (rest | 0x80));
        }
        out.write((int) rest);
        return out;
    }
}
