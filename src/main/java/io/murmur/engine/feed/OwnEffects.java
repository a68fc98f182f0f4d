package io.murmur.engine.feed;

import io.murmur.engine.keyspace.Command;
import io.murmur.machine.Value;
import io.murmur.resp.NameTable;
import io.murmur.resp.Reply;
import io.murmur.resp.Request;
import java.util.Arrays;
import java.util.List;

/// The commands that are their own effect in a change feed. Each changes a part of one key, and its result depends
/// only on that key.
public final class OwnEffects {

    private static final List<String> NAMES =
            List.of("APPEND", "SETRANGE", "SETBIT", "BITFIELD", "PFADD", "LSET", "LINSERT", "LREM", "LTRIM", "XSETID");

    /// A larger `PFADD` is described by the whole HyperLogLog, which has at most 12 KiB.
    private static final int PFADD_BYTES_MAX = 64 << 10;

    private OwnEffects() {}

    /// Makes these commands of a table report themselves.
    public static void wrap(NameTable<Command> commands) {
        for (String name : NAMES) {
            byte[] upperCase = Value.of(name).bytes();
            commands.replace(name, command -> call -> {
                Reply reply = command.run(call);
                if (call.workspace().effects() instanceof FeedRecorder recorder
                        && !(name.equals("PFADD") && call.request().weight() > PFADD_BYTES_MAX)) {
                    byte[][] words = new byte[call.request().size()][];
                    Arrays.setAll(
                            words,
                            index -> index == 0 ? upperCase : call.request().bytesAt(index));
                    recorder.asCommand(call.key(1), Request.ofBytes(words));
                }
                return reply;
            });
        }
    }
}
