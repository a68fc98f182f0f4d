package io.murmur.server.redis.leaderless.execution;

import io.murmur.access.rules.User;
import io.murmur.engine.keyspace.Client;
import io.murmur.leaderless.execution.Program;
import io.murmur.leaderless.execution.ProgramResult;
import io.murmur.leaderless.execution.WatchedKey;
import io.murmur.leaderless.operation.message.ClientOperation;
import io.murmur.leaderless.operation.message.Outcome;
import io.murmur.leaderless.value.OperationId;
import io.murmur.machine.Key;
import io.murmur.machine.Value;
import io.murmur.resp.Reply;
import io.murmur.resp.RespVersion;
import io.murmur.server.redis.command.Call;
import io.murmur.server.redis.command.FailureReplies;
import io.murmur.server.redis.session.Session;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/// Sends a command, script or transaction to the first replica of its keys.
record ProgramSender(ExecutionDependencies dependencies) {

    /// Returns the state of the connection. It has the user's permissions only if a command must check them itself.
    static Client clientOf(Session session, List<KeyedCommand> commands) {
        User user = session.restrictedUser();
        boolean isResp3 = session.protocol() == RespVersion.RESP3;
        return user != null && commands.stream().anyMatch(KeyedCommand::mayUseOtherKeys)
                ? new Client(session.database(), isResp3, user.name(), user.text())
                : Client.unrestricted(session.database(), isResp3, 0);
    }

    /// @param commands the commands, whose keys are in one slot together with the watched keys
    /// @param decides whether the outage report should count the program as a decision
    record Shipment(List<KeyedCommand> commands, boolean isTransaction, List<WatchedKey> watched, boolean decides) {}

    void send(Call call, Shipment shipment, Consumer<Reply> onDone) {
        Set<Key> keys = new LinkedHashSet<>();
        shipment.commands().forEach(command -> keys.addAll(command.keys()));
        shipment.watched().forEach(watched -> keys.add(watched.key()));
        if (keys.isEmpty()) {
            keys.add(homeOfScripts(call.session()));
        }
        var program = new Program(
                shipment.commands().stream()
                        .map(KeyedCommand::request)
                        .map(dependencies.scripts()::forReplica)
                        .toList(),
                shipment.isTransaction(),
                clientOf(call.session(), shipment.commands()),
                shipment.watched(),
                new Program.Origin(
                        dependencies.keyEvents().wantedClasses(),
                        dependencies.clockLeadMillis(),
                        dependencies.functionsVersion().getAsLong()));
        OperationId id = dependencies.data().operationIds().next();
        id = shipment.decides() ? new OperationId(OperationId.originOfDecisions(id.origin()), id.sequence()) : id;
        call.submit(
                new ClientOperation.Execute(List.copyOf(keys), program.encode(), id),
                outcome -> onDone.accept(
                        outcome instanceof Outcome.Executed executed
                                ? ProgramResult.decode(executed.result()).reply()
                                : FailureReplies.of(outcome)));
    }

    /// Returns the key whose first replica runs a script without keys.
    static Key homeOfScripts(Session session) {
        return Key.inDatabase(session.database(), Value.EMPTY.bytes());
    }
}
