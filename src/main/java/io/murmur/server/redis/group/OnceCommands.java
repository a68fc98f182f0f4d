package io.murmur.server.redis.group;

import io.murmur.access.rules.User;
import io.murmur.bytes.BytesWriter;
import io.murmur.engine.Sequenced;
import io.murmur.machine.Value;
import io.murmur.resp.CommandError;
import io.murmur.resp.CommandFacts;
import io.murmur.resp.Reply;
import io.murmur.resp.Request;
import io.murmur.server.redis.command.Call;
import io.murmur.server.redis.command.CommandRegistry;
import io.murmur.server.redis.command.InnerCall;
import io.murmur.server.redis.session.Session;
import io.murmur.server.redis.statistics.RefusedCommands;
import java.util.List;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// Handles `KV.ONCE id [SEQ n] command [argument...]` on the client's node. `KV.ONCE` makes a command take effect
/// only once, even if the client retries it.
///
/// This class validates the request and routes the wrapped command like any other command. Without a sequence number,
/// the group receives the whole request. With a sequence number, it receives a [Sequenced] operation.
public final class OnceCommands {

    static final String NAME = "KV.ONCE";
    static final Reply CANNOT_WRAP = new Reply.Failure(
            "NOTSUPPORTED",
            "KV.ONCE is for single commands on keys of namespaces with protocol = raft or paxos; not executed."
                    + " In other namespaces, use KV.SET or KV.DEL with the ID option.");

    /// The position of the wrapped command in a request without a sequence number.
    static final int COMMAND_INDEX = 2;

    private static final int SEQUENCED_COMMAND_INDEX = 4;
    private static final int ID_BYTES_MAX = 256;
    /// The position of the first option in `XREADGROUP GROUP group consumer ...`.
    private static final int FIRST_GROUP_OPTION = 4;
    private static final Reply BAD_ID =
            Reply.error("the operation id is empty, or longer than " + ID_BYTES_MAX + " bytes; not executed");
    private static final String BAD_NUMBER = "the sequence number must be a positive integer; not executed";
    private static final Reply UPGRADE_REQUIRED = new Reply.Failure(
            "NOTSUPPORTED",
            "not all members of the cluster run a version in which KV.ONCE takes SEQ, EXEC and DISCARD; not executed."
                    + " Upgrade all of them first");
    private static final Reply BLOCKING_NOT_ALLOWED = new Reply.Failure(
            "NOTSUPPORTED", "KV.ONCE with SEQ cannot wait; not executed. Use a command that does not block");

    private final CommandRegistry registry;
    private final BooleanSupplier supportsSequences;
    private final RefusedCommands refused;

    /// @param supportsSequences whether all members support `KV.ONCE` with a sequence number
    OnceCommands(CommandRegistry registry, BooleanSupplier supportsSequences, RefusedCommands refused) {
        this.refused = refused;
        this.registry = registry;
        this.supportsSequences = supportsSequences;
    }

    void handle(Call call) {
        Request request = call.request();
        boolean isSequenced = request.is(COMMAND_INDEX, "SEQ");
        Reply error = isSequenced ? validate(request) : null;
        if (error != null) {
            call.answer(error);
            return;
        }
        Request wrapped = request.subRequest(isSequenced ? SEQUENCED_COMMAND_INDEX : COMMAND_INDEX);
        CommandRegistry.Entry entry = registry.entryOf(wrapped, call.session());
        CommandFacts facts = entry.facts();
        // An entry without facts belongs to an invalid or forbidden request, and its handler replies with the error.
        if (facts != null && !(entry.handler() instanceof GroupHandlers.Routed)) {
            NamespaceErrors.recordNeedsRaft(refused, NAME, facts, wrapped);
            call.answer(CANNOT_WRAP);
        } else if (facts != null && isSequenced && mayBlock(facts, wrapped)) {
            call.answer(BLOCKING_NOT_ALLOWED);
        } else {
            Request requestForGroup =
                    isSequenced ? operationOf(call, List.of(wrapped)).wrap(wrapped) : request;
            entry.handler().handle(new InnerCall(call, wrapped, requestForGroup, (reply, _) -> reply));
        }
    }

    /// Returns whether a command may block. `XREAD` and `XREADGROUP` block only with the option `BLOCK`.
    private static boolean mayBlock(CommandFacts facts, Request command) {
        if (!facts.name().startsWith("XREAD")) {
            return facts.flags().contains("blocking");
        }
        return IntStream.range(facts.name().equals("XREAD") ? 1 : FIRST_GROUP_OPTION, command.size())
                .takeWhile(index -> !command.is(index, "STREAMS"))
                .anyMatch(index -> command.is(index, "BLOCK"));
    }

    /// Checks a `KV.ONCE` that ends a transaction. Returns the error, or null if the request is valid and permitted.
    @Nullable
    Reply validateTransactionEnd(Request request, Session session) {
        User user = session.restrictedUser();
        Reply refusal = user == null
                ? null
                : registry.refusal(session, user, Objects.requireNonNull(registry.factsOf(request)), request);
        return refusal != null ? refusal : validate(request);
    }

    private @Nullable Reply validate(Request request) {
        if (request.bytesAt(1).length == 0 || request.bytesAt(1).length > ID_BYTES_MAX) {
            return BAD_ID;
        } else if (request.is(COMMAND_INDEX, "SEQ") && request.size() <= SEQUENCED_COMMAND_INDEX) {
            return Reply.error("wrong number of arguments for 'kv.once' command");
        }
        try {
            var _ = sequenceNumberOf(request);
        } catch (CommandError _) {
            return Reply.error(BAD_NUMBER);
        }
        return supportsSequences.getAsBoolean() ? null : UPGRADE_REQUIRED;
    }

    /// Returns the sequence number of a request. A transaction without a sequence number gets the number 0.
    private static long sequenceNumberOf(Request request) {
        if (!request.is(COMMAND_INDEX, "SEQ")) {
            return 0;
        }
        long number = request.number(COMMAND_INDEX + 1);
        if (number < 1) {
            throw new CommandError(BAD_NUMBER);
        }
        return number;
    }

    /// Returns the id under which a group keeps a [Sequenced] operation. It includes the user's name, so that a user
    /// can neither read the replies of another user nor supersede that user's operations.
    public static byte[] idOf(Session session, byte[] clientId) {
        String user = session.user().name();
        // The user's name is written with its length, so that two pairs of user and id never give the same bytes.
        return new BytesWriter(1 + clientId.length)
                .bytes(Value.of(user.equals(User.DEFAULT) ? "" : user).bytes())
                .raw(clientId)
                .toByteArray();
    }

    /// Builds the [Sequenced] operation for a request that has been validated.
    static Sequenced operationOf(Call call, List<Request> commands) {
        byte[] id = idOf(call.session(), call.request().bytesAt(1));
        return Sequenced.of(id, sequenceNumberOf(call.request()), call.session().database(), commands);
    }
}
