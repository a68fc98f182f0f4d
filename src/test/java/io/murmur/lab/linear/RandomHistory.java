package io.murmur.lab.linear;

import io.murmur.engine.keyspace.Client;
import io.murmur.engine.keyspace.Item;
import io.murmur.engine.keyspace.Workspace;
import io.murmur.machine.Key;
import io.murmur.resp.Reply;
import io.murmur.resp.Request;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.jspecify.annotations.Nullable;

/// Generates random linearizable histories. The engine executes the commands one at a time, each while its client is
/// waiting for the reply.
///
/// @param clients the number of clients. Each client waits for a reply before it sends its next operation.
/// @param keys the number of keys
/// @param linkedPercent the percentage of operations on several keys
/// @param lostPercent the percentage of operations that get no reply. Half of them take effect.
record RandomHistory(int clients, int keys, int linkedPercent, int lostPercent) {

    private static final int STEP_NANOS = 100;

    List<Operation> of(int operations, Random random) {
        Map<Key, Item> stored = new HashMap<>();
        long[] free = new long[clients];
        List<Operation> history = new ArrayList<>();
        for (long now = STEP_NANOS; history.size() < operations; now += STEP_NANOS) {
            int client = random.nextInt(clients);
            if (free[client] >= now) {
                continue;
            }
            long sent = Math.max(free[client] + 1, now - random.nextInt(STEP_NANOS * clients));
            long end = now + random.nextInt(STEP_NANOS * clients);
            free[client] = end;
            boolean isTransaction = random.nextInt(100) < linkedPercent;
            List<Request> commands = commands(isTransaction, random);
            boolean isLost = random.nextInt(100) < lostPercent;
            Operation.Outcome outcome = new Operation.Outcome.Unanswered();
            if (!isLost || random.nextBoolean()) {
                Reply answer = run(commands, isTransaction, stored);
                outcome = isLost ? outcome : new Operation.Outcome.Answered(end, answer);
            } else if (random.nextBoolean()) {
                outcome = new Operation.Outcome.Refused();
            }
            history.add(new Operation("c" + client, commands, isTransaction, sent, outcome));
        }
        return history;
    }

    private static Reply run(List<Request> commands, boolean isTransaction, Map<Key, Item> stored) {
        Workspace workspace = new Workspace(stored::get, 0);
        List<Reply> answers = new ArrayList<>();
        commands.forEach(command -> answers.add(Model.ENGINE.run(command, workspace, Client.forDatabase(0))));
        for (Map.Entry<Key, @Nullable Item> change : workspace.changes().entrySet()) {
            stored.compute(change.getKey(), (_, _) -> change.getValue());
        }
        return isTransaction ? new Reply.Array(answers) : answers.getFirst();
    }

    private List<Request> commands(boolean isTransaction, Random random) {
        List<Request> commands = new ArrayList<>();
        commands.add(command(random));
        while (isTransaction && random.nextInt(3) > 0) {
            commands.add(command(random));
        }
        return commands;
    }

    private Request command(Random random) {
        String key = "k" + random.nextInt(keys);
        String value = Integer.toString(random.nextInt(1_000_000));
        return switch (random.nextInt(12)) {
            case 0, 1, 2, 3 -> Request.of("GET", key);
            case 4, 5 -> Request.of("SET", key, value);
            case 6 -> Request.of("SET", key, "7");
            case 7 -> Request.of("INCR", key);
            case 8 -> Request.of("DEL", key);
            case 9 -> Request.of("SET", key, value, "NX");
            case 10 -> Request.of("GETSET", key, value);
            default -> Request.of("STRLEN", key);
        };
    }
}
