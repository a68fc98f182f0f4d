package io.murmur.sim.execution;

import io.murmur.engine.keyspace.Client;
import io.murmur.leaderless.execution.Program;
import io.murmur.leaderless.operation.message.AttemptCount;
import io.murmur.leaderless.operation.message.ClientOperation;
import io.murmur.leaderless.value.OperationId;
import io.murmur.machine.Key;
import io.murmur.resp.Request;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/// The commands that a client sends as one operation.
public record Batch(Form form, List<SimCommand> commands) {

    enum Form {
        /// One write that does not use the engine.
        PLAIN,
        COMMAND,
        TRANSACTION,
        SCRIPT
    }

    /// Runs the commands in its arguments, each of which follows its number of words, and returns their replies.
    private static final String SCRIPT = """
        local replies, at = {}, 1
        while at <= #ARGV do
          local words = tonumber(ARGV[at])
          replies[#replies + 1] = redis.pcall(unpack(ARGV, at + 1, at + words))
          at = at + words + 1
        end
        return replies\
        """;

    /// Lets half of the runs use only a random key. A later run may then use keys that no trial has found.
    private static final String SKIP = """
        if math.random(2) == 1 then
          redis.call('exists', KEYS[1] .. '-' .. math.random(1000000))
          return redis.error_reply('SKIPPED this run')
        end
        """;

    public boolean isPlain() {
        return form == Form.PLAIN;
    }

    public ClientOperation.OfKey toOperation(OperationId id) {
        if (isPlain()) {
            var mutation = Objects.requireNonNull(commands.getFirst().plain());
            return new ClientOperation.Put(keys().getFirst(), mutation, null, id, AttemptCount.ONLY, 0);
        }
        List<Request> requests = form == Form.SCRIPT
                ? List.of(requestOf(script(id)))
                : commands.stream().map(command -> requestOf(command.words())).toList();
        var program =
                new Program(requests, form == Form.TRANSACTION, Client.forDatabase(0), List.of(), Program.Origin.PLAIN);
        return new ClientOperation.Execute(declaredKeys(id), program.encode(), id);
    }

    List<Key> keys() {
        return commands.stream()
                .flatMap(command -> command.keys().stream())
                .distinct()
                .map(WorkloadKey::key)
                .toList();
    }

    /// Every other script declares only its first key.
    private List<Key> declaredKeys(OperationId id) {
        return form == Form.SCRIPT && id.sequence() % 2 == 1 ? keys().subList(0, 1) : keys();
    }

    private List<String> script(OperationId id) {
        String source = id.sequence() % 4 == 3 ? SKIP + SCRIPT : SCRIPT;
        List<String> words = new ArrayList<>(
                List.of("EVAL", source, Integer.toString(declaredKeys(id).size())));
        declaredKeys(id).forEach(key -> words.add(key.toString()));
        for (SimCommand command : commands) {
            words.add(Integer.toString(command.words().size()));
            words.addAll(command.words());
        }
        return words;
    }

    private static Request requestOf(List<String> words) {
        return Request.of(words.toArray(String[]::new));
    }

    @Override
    public String toString() {
        return form + " " + commands;
    }
}
