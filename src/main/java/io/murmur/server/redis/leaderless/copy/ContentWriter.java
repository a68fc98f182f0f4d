package io.murmur.server.redis.leaderless.copy;

import io.murmur.encoding.KeyType;
import io.murmur.encoding.rdb.Content;
import io.murmur.encoding.rdb.StreamContent;
import io.murmur.leaderless.execution.KeyContent;
import io.murmur.leaderless.operation.message.Failure;
import io.murmur.leaderless.operation.message.Outcome;
import io.murmur.leaderless.replica.ReplicaLimits;
import io.murmur.leaderless.value.CausalPast;
import io.murmur.leaderless.value.change.Lifetime;
import io.murmur.leaderless.value.change.Mutation;
import io.murmur.leaderless.value.change.WriteContent;
import io.murmur.leaderless.value.type.collection.PutElements;
import io.murmur.machine.Key;
import io.murmur.machine.Value;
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
import org.jspecify.annotations.Nullable;

/// Writes a [KeyContent] to a leaderless key, replacing the key's current value.
///
/// One write replaces the value. A collection that expires needs a second write for its expiry event. While some
/// members run an earlier release, the current value is deleted before the elements are written.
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
    private final Runnable onDone;
    private final Deque<Mutation> steps = new ArrayDeque<>();
    private final @Nullable CausalPast past;

    /// The reply if the next step fails, or null if nothing was written yet.
    private @Nullable Reply unfinishedReply;

    /// The key to write and its new content.
    ///
    /// @param pastWhenAbsent the causal history of the key when it was read and found absent; null to overwrite any
    ///     value
    record Target(Key key, KeyContent keyContent, @Nullable CausalPast pastWhenAbsent) {}

    private ContentWriter(Call call, DataDependencies dependencies, Target target, Runnable onDone) {
        this.call = call;
        this.dependencies = dependencies;
        this.key = target.key();
        this.past = target.pastWhenAbsent();
        this.onDone = onDone;
    }

    /// Writes the content and then runs `onDone`. If a write fails, replies with an error instead.
    static void write(Call call, DataDependencies dependencies, Target target, Runnable onDone) {
        ContentWriter writer = new ContentWriter(call, dependencies, target, onDone);
        KeyContent keyContent = target.keyContent();
        switch (keyContent.content()) {
            case Content.Text(var value) -> writer.steps.add(new Mutation.Set(value, keyContent.expiry()));
            case Content.ExpiringHash _, Content.Items _
            when !dependencies.expiryOptions().cluster().hasLeaderlessCommands() -> {
                call.answer(EngineCommands.UPGRADE_REQUIRED);
                return;
            }
            case Content.ExpiringHash _, Content.Items _ ->
                writer.steps.add(new WriteContent(keyContent.content(), keyContent.expiry()));
            case Content.Elements elements
            when dependencies.expiryOptions().cluster().hasContentWrites() ->
                writer.steps.add(new WriteContent(elements, keyContent.expiry()));
            case Content.Elements(var type, var elements) -> {
                if (elements.size() > ReplicaLimits.DEFAULT.elementsMax()) {
                    call.answer(FailureReplies.of(Failure.TOO_MANY_ELEMENTS));
                    return;
                }
                if (target.pastWhenAbsent() == null) {
                    writer.steps.add(new Mutation.Delete());
                }

                boolean elementsCarryExpiry = keyContent.expiry() != Lifetime.PLAIN
                        && dependencies.expiryOptions().cluster().hasExpiringElements();
                writer.steps.add(new PutElements(
                        type, entriesOf(type, elements), elementsCarryExpiry ? keyContent.expiry() : Lifetime.KEPT));
            }
            // Leaderless keys cannot hold these kinds of content, so there is nothing to write.
            case StreamContent _, Content.Unsupported _ -> {}
        }
        // The elements carry the expiry time themselves, in case the node fails before this step. The step is still
        // needed, because only an expiry event applies to the whole key.
        if (!(keyContent.content() instanceof Content.Text) && keyContent.expiry() != Lifetime.PLAIN) {
            writer.steps.add(new Mutation.Expire(keyContent.expiry()));
        }
        writer.submitNextStep();
    }

    private static List<PutElements.Entry> entriesOf(KeyType type, Map<Value, Value> elements) {
        List<PutElements.Entry> entries = new ArrayList<>(elements.size());
        elements.forEach((name, value) -> entries.add(new PutElements.Entry(name, type == KeyType.SET ? null : value)));
        return entries;
    }

    private void submitNextStep() {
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
        call.submit(
                dependencies.newWrite(key, step, replacesValue ? past : null),
                outcome -> onStepFinished(step, outcome));
    }

    private void onStepFinished(Mutation step, Outcome outcome) {
        if (outcome instanceof Outcome.Written) {
            unfinishedReply = step instanceof WriteContent ? EXPIRY_UNKNOWN : PARTLY_WRITTEN;
            submitNextStep();
        } else {
            call.answer(unfinishedReply != null ? unfinishedReply : FailureReplies.of(outcome));
        }
    }
}
