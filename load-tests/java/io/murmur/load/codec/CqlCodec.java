package io.murmur.load.codec;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/// A codec for Cassandra's protocol. Each connection uses a prepared INSERT and a prepared SELECT of one row, one
/// request at a time.
///
/// The server drops requests that arrive before it has replied to the first message. This codec therefore delays the
/// first request until both statements are prepared. Source: CQL binary protocol v4, sections 2, 4 and 9.
public final class CqlCodec implements Codec {

    /// The table that the statements use. It has two blob columns: the primary key `k`, and `v`.
    public static final String TABLE = "load.pairs";

    private static final List<String> STATEMENTS =
            List.of("INSERT INTO " + TABLE + " (k, v) VALUES (?, ?)", "SELECT v FROM " + TABLE + " WHERE k = ?");

    private static final int HEAD_BYTES = 9;
    private static final int BODY_BYTES_MAX = KeySpace.VALUE_BYTES_MAX + 4 * 1024;
    private static final byte VERSION = 4;

    private static final byte ERROR = 0;
    private static final byte STARTUP = 1;
    private static final byte READY = 2;
    private static final byte RESULT = 8;
    private static final byte PREPARE = 9;
    private static final byte EXECUTE = 10;

    private static final int ROWS = 2;

    private static final short ONE = 1;
    private static final short QUORUM = 4;

    /// Flags that say that the request contains values, and that the reply need not describe its columns.
    private static final byte VALUES_ONLY = 1 | 2;

    private final KeySpace space;

    /// The ids that the server assigned to the statements prepared so far.
    private final List<byte[]> names = new ArrayList<>(STATEMENTS.size());

    private Operation operation = Operation.GET;
    private long key;
    private boolean due;
    private Reply reply = Reply.REFUSED;
    private long sent;
    private String refusal = "";

    public CqlCodec(KeySpace space) {
        this.space = space;
    }

    @Override
    public void open(ByteBuffer out) {
        int start = begin(STARTUP, out);
        out.putShort((short) 1);
        putText("CQL_VERSION", out);
        putText("3.0.0", out);
        end(start, out);
    }

    @Override
    public void encode(Operation asked, long number, ByteBuffer out) {
        operation = asked;
        key = number;
        due = true;
        if (isPrepared()) {
            execute(out);
        }
    }

    private boolean isPrepared() {
        return names.size() == STATEMENTS.size();
    }

    private void execute(ByteBuffer out) {
        boolean writes = operation == Operation.SET;
        byte[] name = writes ? names.getFirst() : names.getLast();
        sent++;
        int start = begin(EXECUTE, out);
        out.putShort((short) name.length).put(name);
        out.putShort(operation == Operation.GET_FROM_ONE ? ONE : QUORUM).put(VALUES_ONLY);
        out.putShort((short) (writes ? 2 : 1));
        out.putInt(KeySpace.KEY_BYTES);
        space.putKey(key, out);
        if (writes) {
            out.putInt(space.valueBytes());
            space.putValue(key + sent, out);
        }
        end(start, out);
    }

    @Override
    public Reply decode(ByteBuffer in, ByteBuffer out) {
        while (in.remaining() >= HEAD_BYTES) {
            int head = in.position();
            int bytes = in.getInt(head + 5);
            if (bytes < 0 || bytes > BODY_BYTES_MAX || in.get(head + 1) != 0) {
                throw new BrokenConnectionException("a reply of " + bytes + " bytes, or with more than was asked for");
            }
            if (in.remaining() < HEAD_BYTES + bytes) {
                break;
            }
            accept(in.get(head + 4), in.slice(head + HEAD_BYTES, bytes), out);
            in.position(head + HEAD_BYTES + bytes);
        }
        return due ? Reply.PENDING : reply;
    }

    private void accept(byte kind, ByteBuffer body, ByteBuffer out) {
        switch (kind) {
            case READY -> prepare(out);
            case RESULT -> {
                if (isPrepared()) {
                    finish(outcome(body));
                } else {
                    storeStatementId(body, out);
                }
            }
            case ERROR -> refuse(body);
            default -> throw new BrokenConnectionException("a reply of kind " + kind);
        }
    }

    private void prepare(ByteBuffer out) {
        byte[] statement = STATEMENTS.get(names.size()).getBytes(StandardCharsets.US_ASCII);
        int start = begin(PREPARE, out);
        out.putInt(statement.length).put(statement);
        end(start, out);
    }

    /// Stores the id of a prepared statement. In the reply, the id follows the kind of the result.
    private void storeStatementId(ByteBuffer body, ByteBuffer out) {
        byte[] name = new byte[body.getShort(4)];
        body.get(6, name);
        names.add(name);
        if (!isPrepared()) {
            prepare(out);
        } else if (due) {
            execute(out);
        }
    }

    /// Decodes a result. A result with rows begins with its kind, flags, number of columns and number of rows.
    private static Reply outcome(ByteBuffer body) {
        return body.getInt(0) == ROWS && body.getInt(12) == 0 ? Reply.MISSING : Reply.DONE;
    }

    private void refuse(ByteBuffer body) {
        byte[] sentence = new byte[body.getShort(4)];
        body.get(6, sentence);
        refusal = new String(sentence, StandardCharsets.UTF_8);
        if (!isPrepared()) {
            throw new BrokenConnectionException("the server did not prepare the statements: " + refusal);
        }
        finish(Reply.REFUSED);
    }

    private void finish(Reply found) {
        reply = found;
        due = false;
    }

    @Override
    public String refusal() {
        return refusal;
    }

    /// Writes the header of a frame on stream 0, with a placeholder for its length.
    private static int begin(byte kind, ByteBuffer out) {
        int start = out.position();
        out.put(VERSION).put((byte) 0).putShort((short) 0).put(kind).putInt(0);
        return start;
    }

    private static void end(int start, ByteBuffer out) {
        out.putInt(start + 5, out.position() - start - HEAD_BYTES);
    }

    private static void putText(String text, ByteBuffer out) {
        out.putShort((short) text.length()).put(text.getBytes(StandardCharsets.US_ASCII));
    }
}
