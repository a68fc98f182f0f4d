package io.murmur.load.codec;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;

/// Sends one Redis command for every operation. Any reply but an error counts as done.
public final class CommandCodec implements Codec {

    /// The placeholder for the number of the key.
    private static final String NUMBER = "#";

    private final List<String> words;
    private final RespCodec replies;
    private final ByteBuffer unsent = ByteBuffer.allocate(1 << 10);
    private int errorsBefore;

    /// @param command words that are separated by spaces
    public CommandCodec(String command, KeySpace space) {
        this.words = List.of(command.strip().split(" +", -1));
        this.replies = new RespCodec(space, 0, 0);
    }

    @Override
    public void open(ByteBuffer out) {
        // RESP2 needs no handshake.
    }

    @Override
    public void encode(Operation operation, long key, ByteBuffer out) {
        errorsBefore = replies.errorCount();
        // This makes the other codec expect one reply.
        replies.encode(Operation.GET, key, unsent.clear());
        StringBuilder request = new StringBuilder("*").append(words.size()).append("\r\n");
        for (String template : words) {
            String word = template.replace(NUMBER, Long.toString(key));
            request.append('$')
                    .append(word.getBytes(StandardCharsets.UTF_8).length)
                    .append("\r\n")
                    .append(word)
                    .append("\r\n");
        }
        out.put(request.toString().getBytes(StandardCharsets.UTF_8));
    }

    @Override
    public Reply decode(ByteBuffer in, ByteBuffer out) {

        Reply reply = replies.decode(in, out);
        return reply == Reply.PENDING ? reply : replies.errorCount() > errorsBefore ? Reply.REFUSED : Reply.DONE;
    }

    @Override
    public String refusal() {
        return replies.refusal();
    }
}
