package io.murmur.load.transfers;

import io.murmur.load.codec.Codec;
import io.murmur.load.codec.Operation;
import io.murmur.load.codec.Reply;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.function.Supplier;

/// Sends a transfer as one pipeline: MULTI, a DECRBY or INCRBY for each account, and EXEC.
final class RespTransfers implements Codec {

    private final String prefix;
    private final Supplier<int[]> draw;
    /// The number of lines still expected. Every reply is one line, and so is every element of the reply to EXEC.
    private int linesDue;

    private String refusal = "";

    RespTransfers(String prefix, Supplier<int[]> draw) {
        this.prefix = prefix;
        this.draw = draw;
    }

    @Override
    public void open(ByteBuffer out) {
        // RESP2 needs no handshake.
    }

    @Override
    public void encode(Operation operation, long key, ByteBuffer out) {
        int[] accounts = draw.get();
        StringBuilder request = new StringBuilder("*1\r\n$5\r\nMULTI\r\n");
        for (int at = 0; at < accounts.length; at++) {
            String name = prefix + accounts[at];
            request.append(Shape.gainAt(at) < 0 ? "*3\r\n$6\r\nDECRBY\r\n$" : "*3\r\n$6\r\nINCRBY\r\n$");
            request.append(name.length()).append("\r\n").append(name).append("\r\n$1\r\n1\r\n");
        }
        out.put(request.append("*1\r\n$4\r\nEXEC\r\n").toString().getBytes(StandardCharsets.US_ASCII));
        linesDue = accounts.length + 2;
        refusal = "";
    }

    @Override
    public Reply decode(ByteBuffer in, ByteBuffer out) {
        for (int at = in.position(); linesDue > 0 && at < in.limit(); at++) {
            if (in.get(at) == '\n') {
                byte[] line = new byte[at + 1 - in.position()];
                in.get(line);
                accept(new String(line, 0, line.length - 2, StandardCharsets.UTF_8));
            }
        }
        if (linesDue > 0) {
            return Reply.PENDING;
        }
        return refusal.isEmpty() ? Reply.DONE : Reply.REFUSED;
    }

    private void accept(String line) {
        linesDue--;
        if (line.startsWith("-") || line.equals("*-1")) {
            refusal = refusal.isEmpty() ? line : refusal;
        } else if (line.startsWith("*")) {
            linesDue += Integer.parseInt(line.substring(1));
        }
    }

    @Override
    public String refusal() {
        return refusal;
    }
}
