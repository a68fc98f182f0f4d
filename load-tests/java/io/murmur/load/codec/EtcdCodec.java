package io.murmur.load.codec;

import java.nio.ByteBuffer;

/// A codec for etcd's protocol, gRPC over HTTP/2. It supports `KV.Put` and linearizable or serializable `KV.Range`,
/// one stream at a time.
///
/// It is hand-written so that it takes as little CPU time as the Redis codec. The servers share the cores with the
/// generator, so a slower client library would lower etcd's results. Source: etcd 3.4 `rpc.proto`.
public final class EtcdCodec implements Codec {

    /// The maximum size of a value. A request must fit into one frame.
    public static final int VALUE_BYTES_MAX = 8 * 1024;

    /// `RangeResponse.kvs`, field 2, a message.
    private static final int FOUND_TAG = (2 << 3) | 2;

    /// Field 1 of `PutRequest` and of `RangeRequest`, and field 2 of `PutRequest`: bytes.
    private static final byte KEY_TAG = (1 << 3) | 2;

    private static final byte VALUE_TAG = (2 << 3) | 2;

    /// `RangeRequest.serializable`, field 7, true.
    private static final byte[] SERIALIZABLE = {7 << 3, 1};

    private final KeySpace space;
    private final GrpcCalls calls;
    private final int putBytes;
    private Operation operation = Operation.GET;
    private long sent;

    public EtcdCodec(KeySpace space, String authority) {
        if (space.valueBytes() > VALUE_BYTES_MAX) {
            throw new IllegalArgumentException("values of more than " + VALUE_BYTES_MAX + " bytes need several frames");
        }
        this.space = space;
        calls = new GrpcCalls(authority);
        putBytes = 2 + KeySpace.KEY_BYTES + 1 + varintBytes(space.valueBytes()) + space.valueBytes();
    }

    @Override
    public void open(ByteBuffer out) {
        calls.open(out);
    }

    @Override
    public void encode(Operation asked, long key, ByteBuffer out) {
        operation = asked;
        sent++;
        calls.begin(asked == Operation.SET ? "/etcdserverpb.KV/Put" : "/etcdserverpb.KV/Range", bytesOf(asked), out);
        out.put(KEY_TAG).put((byte) KeySpace.KEY_BYTES);
        space.putKey(key, out);
        if (asked == Operation.SET) {
            out.put(VALUE_TAG);
            putVarint(space.valueBytes(), out);
            space.putValue(key + sent, out);
        } else if (asked == Operation.GET_FROM_ONE) {
            out.put(SERIALIZABLE);
        }
    }

    private int bytesOf(Operation asked) {
        return switch (asked) {
            case SET -> putBytes;
            case GET -> 2 + KeySpace.KEY_BYTES;
            case GET_FROM_ONE -> 2 + KeySpace.KEY_BYTES + SERIALIZABLE.length;
        };
    }

    @Override
    public Reply decode(ByteBuffer in, ByteBuffer out) {
        if (!calls.advance(in, out)) {
            return Reply.PENDING;
        }
        ByteBuffer answer = calls.answer();
        if (answer == null) {
            return Reply.REFUSED;
        }
        return operation == Operation.SET || holdsField(answer, FOUND_TAG) ? Reply.DONE : Reply.MISSING;
    }

    /// Returns whether a protobuf message has a top-level field with this tag. etcd's replies contain only varints
    /// and messages.
    private static boolean holdsField(ByteBuffer in, int tag) {
        int index = 0;
        while (index < in.limit()) {
            int found = in.get(index++);
            if (found == tag) {
                return true;
            }
            long value = 0;
            int shift = 0;
            byte next;
            do {
                next = in.get(index++);
                value |= (long) (next & 0x7f) << shift;
                shift += 7;
            } while (next < 0);
            index += (found & 7) == 2 ? (int) value : 0;
        }
        return false;
    }

    private static void putVarint(int value, ByteBuffer out) {
        int rest = value;
        while (rest > 0x7f) {
            out.put((byte) (rest | 0x80));
            rest >>>= 7;
        }
        out.put((byte) rest);
    }

    private static int varintBytes(int value) {
        return value > 0x3fff ? 3 : value > 0x7f ? 2 : 1;
    }
}
