package io.murmur.load.operator;

import static org.junit.jupiter.api.Assertions.fail;

import io.murmur.load.target.Caller;
import io.murmur.load.target.Fleet;
import io.murmur.load.target.MurmurFleet;
import io.murmur.load.target.RespClient;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// A client of one namespace on one node. It records every operation in the [Ledger], and never retries. Not
/// thread-safe.
///
/// Its methods return the error that occurred, or an empty string on success.
final class Client implements AutoCloseable {

    /// The client's timeout. It is longer than `murmur.redis.command-timeout`, so that the node can report the
    /// outcome of a command.
    private static final int TIMEOUT_MILLIS = 8_000;

    private static final String NO_CONNECTION = "no connection";

    private final Kind kind;
    private final int node;
    private final Ledgers ledgers;
    private final Ledger ledger;
    private final Caller caller;

    Client(Fleet fleet, int node, Kind kind, Ledgers ledgers) {
        this(fleet.caller(node, TIMEOUT_MILLIS), node, kind, ledgers);
    }

    Client(Caller caller, int node, Kind kind, Ledgers ledgers) {
        this.kind = kind;
        this.node = node;
        this.ledgers = ledgers;
        this.ledger = ledgers.of(kind);
        this.caller = caller;
    }

    String increment() {
        if (!caller.connect()) {
            return NO_CONNECTION;
        }
        Ledger.Write write = ledger.beginIncrement();
        IncrementForm form = IncrementForm.of(kind, write.field());
        try {
            for (List<String> command : form.commands(keyOf(write.page()), write.field())) {
                caller.call(command.toArray(String[]::new));
            }
            ledger.end(write, Ledger.Outcome.ACKNOWLEDGED);
            return "";
        } catch (IOException failed) {
            if (form != IncrementForm.PLAIN) {
                // The connection may still be inside MULTI.
                caller.close();
            }
            // A pause of the node or a busy machine can take a program beyond its time limit.
            if (String.valueOf(failed.getMessage()).contains("murmur.commands.leaderless.time-max")) {
                ledger.end(write, Ledger.Outcome.REFUSED);
                return failed.toString();
            }
            return fail(write, failed);
        }
    }

    /// Deletes the field that was written `back` increments ago, if it can be deleted.
    String delete(int back) {
        if (!caller.connect()) {
            return NO_CONNECTION;
        }
        Ledger.Write write = ledger.beginDelete(back);
        if (write == null) {
            return "";
        }
        try {
            // A replica that has not received the field yet replies 0, which guarantees nothing.
            boolean isDeleted = "1".equals(caller.call("HDEL", keyOf(write.page()), Integer.toString(write.field())));
            ledger.end(write, isDeleted ? Ledger.Outcome.ACKNOWLEDGED : Ledger.Outcome.UNKNOWN);
            return "";
        } catch (IOException failed) {
            return fail(write, failed);
        }
    }

    /// Reads a page, and has the ledger check it.
    String read(int page) {
        return read(page, ledger.now());
    }

    /// Reads and checks a page in a copy of the data. The copy must have all writes that were acknowledged before
    /// the time `began`.
    String read(int page, long began) {
        if (!caller.connect()) {
            return NO_CONNECTION;
        }
        try {
            List<String> words =
                    String.valueOf(caller.call("HGETALL", keyOf(page))).lines().toList();
            String reader = "through " + MurmurFleet.name(node) + " at " + OperatorDrill.timeOfDay();
            Map<Integer, Long> shown = new HashMap<>();
            for (int index = 0; index < words.size(); index += 2) {
                int field = Integer.parseInt(words.get(index));
                String value = words.get(index + 1);
                if (value.contains(".")) {
                    ledger.note(field, "took effect in part, as " + value + ", read " + reader);
                } else {
                    shown.put(field, Long.valueOf(value));
                }
            }
            ledger.judge(page, began, shown, reader);
            if (!kind.hasLog() && !shown.isEmpty()) {
                checkExpiryTimes(page, List.copyOf(shown.keySet()), reader);
            }
            return "";
        } catch (IOException failed) {
            return count(failed);
        }
    }

    /// A field and its expiry time are written together, so no replica may have one without the other.
    private void checkExpiryTimes(int page, List<Integer> fields, String reader) throws IOException {
        List<String> command =
                new ArrayList<>(List.of("HPEXPIRETIME", keyOf(page), "FIELDS", Integer.toString(fields.size())));
        fields.forEach(field -> command.add(field.toString()));
        List<String> times = String.valueOf(caller.call(command.toArray(String[]::new)))
                .lines()
                .toList();
        for (int index = 0; index < fields.size(); index++) {
            int field = fields.get(index);
            String time = times.get(index);
            // With -2, the field was deleted after the page was read.
            if (!time.equals("-2") && !time.equals(IncrementForm.of(kind, field).expiryOf(field))) {
                ledger.note(field, "has the expiry time " + time + ", read " + reader);
            }
        }
    }

    private String keyOf(int page) {
        return kind.key("page-" + page);
    }

    private String fail(Ledger.Write write, IOException failed) {
        boolean isRefused = failed instanceof RespClient.RefusedException refused && refused.isNotExecuted();
        ledger.end(write, isRefused ? Ledger.Outcome.REFUSED : Ledger.Outcome.UNKNOWN);
        return count(failed);
    }

    private String count(IOException failed) {
        ledgers.countError(failed);
        return failed.toString();
    }

    @Override
    public void close() {
        caller.close();
    }
}
