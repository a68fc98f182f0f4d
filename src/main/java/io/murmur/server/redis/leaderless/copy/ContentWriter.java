package io.murmur.server.redis.leaderless.copy;

import io.murmur.encoding.KeyType;
import io.murmur.encoding.rdb.Content;
import io.murmur.encoding.rdb.StreamContent;
import io.murmur.leaderless.execution.ContentWrite;
import io.murmur.leaderless.execution.KeyContent;
import io.murmur.leaderless.execution.ProgramResult;
import io.murmur.leaderless.operation.message.ClientOperation;
import io.murmur.leaderless.operation.message.Failure;
import io.murmur.leaderless.operation.message.Outcome;
import io.murmur.leaderless.replica.ReplicaLimits;
import io.murmur.leaderless.value.CausalPast;
import io.murmur.leaderless.value.change.Lifetime;
import io.murmur.leaderless.value.change.Mutation;
import io.murmur.leaderless.value.change.WriteContent;
import io.murmur.leaderless.value.type.collection.PutElements;
import io.murmur.leaderless.version.VersionVector;
import io.murmur.machine.Key;
import io.murmur.machine.Value;
import io.murmur.resp.Replies;
import io.murmur.resp.Reply;
import io.murmur.server.redis.command.Call;
import io.murmur.server.redis.command.FailureReplies;
import io.murmur.server.redis.leaderless.data.DataDependencies;
import io.murmur.server.redis.leaderless.execution.EngineCommands;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Replaces the value of a leaderless key with a [KeyContent], in one write or with the last of several pages. If a
/// write fails, it replies with an error.
///
/// While some members run an earlier release, a collection that expires needs a second write. Before 0.6, its old value
/// is also deleted first.
///
/// See "Copying keys" in `src/docs/internals/types.md`.
final class ContentWriter {

    private static final Reply PARTLY_WRITTEN = new Reply.Failure(
            "UNKNOWN",
            "the target key may be empty, or may have the new elements without their expiry time; the source is"
                    + " unchanged. Retry the command, with REPLACE if it has that option");
    private static final Reply EXPIRY_UNKNOWN = new Reply.Failure(
            "UNKNOWN",
            "the target key was written, but its expiry time may not apply to concurrent writes; the source is"
                    + " unchanged. Retry the command, with REPLACE if it has that option");

    private final Call call;
    private final DataDependencies dependencies;
    private final Key key;
    private final Reply ifExists;
    private final Deque<Mutation> steps = new ArrayDeque<>();

    /// The history of the key when it was found absent, or null to overwrite any value.
    private @Nullable CausalPast past;

    private Value progress = Value.EMPTY;
    private VersionVector written = VersionVector.EMPTY;

    /// The reply if the next step fails, or null if nothing was written yet.
    private @Nullable Reply unfinishedReply;

    /// @param ifExists the reply if the key exists, but may not be replaced
    ContentWriter(Call call, DataDependencies dependencies, Key key, Reply ifExists) {
        this.call = call;
        this.dependencies = dependencies;
        this.key = key;
        this.ifExists = ifExists;
    }

    /// Runs `onAllowed` unless the key exists and may not be replaced. A value that is written concurrently then
    /// survives.
    void checkTarget(boolean replaces, Runnable onAllowed) {
        if (replaces) {
            onAllowed.run();
            return;
        }
        call.submitStep(new ClientOperation.Get(key, 0), outcome -> {
            if (outcome instanceof Outcome.Read(var object) && dependencies.typeOf(key, object) == null) {
                past = object.past();
                onAllowed.run();
            } else {
                call.answer(outcome instanceof Outcome.Read ? ifExists : FailureReplies.of(outcome));
            }
        });
    }

    /// Writes a page. Until the last one, a failure has no effect that readers could see.
    void writePage(@Nullable KeyContent page, boolean isLast, Runnable onDone) {
        boolean _ = call.renewTimeout();
        Value program = new ContentWrite(page, progress, isLast, past != null).toProgram();
        call.submitStep(
                new ClientOperation.Execute(
                        List.of(key), program, dependencies.operationIds().next()),
                outcome -> {
                    Reply reply = outcome instanceof Outcome.Executed executed
                            ? ProgramResult.decode(executed.result()).reply()
                            : FailureReplies.of(
                                    !isLast && outcome.equals(new Outcome.Failed(Failure.UNKNOWN))
                                            ? new Outcome.Failed(Failure.TRY_AGAIN)
                                            : outcome);
                    if (reply instanceof Reply.Failure || reply.equals(Replies.ZERO)) {
                        call.answer(reply instanceof Reply.Failure ? reply : ifExists);
                    } else {
                        onWritten(outcome);
                        progress = reply instanceof Reply.Bulk next ? Value.ofOwned(next.bytes()) : Value.EMPTY;
                        onDone.run();
                    }
                });
    }

    private void onWritten(Outcome outcome) {
        written = written.merge(Objects.requireNonNullElse(outcome.writtenContext(), VersionVector.EMPTY));
    }

    /// Returns the context of the key after the writes so far.
    VersionVector written() {
        return written;
    }

    /// Writes the whole content.
    void write(KeyContent keyContent, Runnable onDone) {
        boolean needsExpiryEvent =
                !(keyContent.content() instanceof Content.Text) && keyContent.expiry() != Lifetime.PLAIN;
        if (needsExpiryEvent && dependencies.expiryOptions().cluster().hasStagedCopies()) {
            writePage(keyContent, true, onDone);
            return;
        }
        switch (keyContent.content()) {
            case Content.Text(var value) -> steps.add(new Mutation.Set(value, keyContent.expiry()));
            case Content.ExpiringHash _, Content.Items _
            when !dependencies.expiryOptions().cluster().hasLeaderlessCommands() -> {
                call.answer(EngineCommands.UPGRADE_REQUIRED);
                return;
            }
            case Content.ExpiringHash _, Content.Items _ ->
                steps.add(new WriteContent(keyContent.content(), keyContent.expiry()));
            case Content.Elements elements
            when dependencies.expiryOptions().cluster().hasContentWrites() ->
                steps.add(new WriteContent(elements, keyContent.expiry()));
            case Content.Elements(var type, var elements) -> {
                if (elements.size() > ReplicaLimits.DEFAULT.elementsMax()) {
                    call.answer(FailureReplies.of(Failure.TOO_MANY_ELEMENTS));
                    return;
                }
                if (past == null) {
                    steps.add(new Mutation.Delete());
                }

                boolean elementsCarryExpiry = keyContent.expiry() != Lifetime.PLAIN
                        && dependencies.expiryOptions().cluster().hasExpiringElements();
                steps.add(new PutElements(
                        type, entriesOf(type, elements), elementsCarryExpiry ? keyContent.expiry() : Lifetime.KEPT));
            }
            // Leaderless keys cannot hold these kinds of content, so there is nothing to write.
            case StreamContent _, Content.Unsupported _ -> {}
        }
        // The elements carry the expiry time themselves, in case the node fails before this step. The step is still
        // needed, because only an expiry event applies to the whole key.
        if (needsExpiryEvent) {
            steps.add(new Mutation.Expire(keyContent.expiry()));
        }
        submitNextStep(onDone);
    }

    private static List<PutElements.Entry> entriesOf(KeyType type, Map<Value, Value> elements) {
        List<PutElements.Entry> entries = new ArrayList<>(elements.size());
        elements.forEach((name, value) -> entries.add(new PutElements.Entry(name, type == KeyType.SET ? null : value)));
        return entries;
    }

    private void submitNextStep(Runnable onDone) {
        Mutation step = steps.poll();
        if (step == null) {
            onDone.run();
            return;
        }
        // A step with thousands of elements can use most of the timeout. A closed connection fails the next step.
        boolean _ = call.renewTimeout();
        // Only a write that replaces the whole value takes a causal context. Writes of elements and of expiry times
        // determine their own context.
        boolean replacesValue = step instanceof Mutation.Set || step instanceof WriteContent;
        call.submitStep(
                dependencies.newWrite(key, step, replacesValue ? past : null),
                outcome -> onStepFinished(step, outcome, onDone));
    }

    private void onStepFinished(Mutation step, Outcome outcome, Runnable onDone) {
        if (outcome instanceof Outcome.Written) {
            onWritten(outcome);
            unfinishedReply = step instanceof WriteContent ? EXPIRY_UNKNOWN : PARTLY_WRITTEN;
            submitNextStep(onDone);
        } else {
            call.answer(unfinishedReply != null ? unfinishedReply : FailureReplies.of(outcome));
        }
    }
}
