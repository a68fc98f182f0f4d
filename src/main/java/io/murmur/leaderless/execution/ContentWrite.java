package io.murmur.leaderless.execution;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.encoding.KeyType;
import io.murmur.leaderless.value.CausalPast;
import io.murmur.leaderless.value.Element;
import io.murmur.leaderless.value.change.CommandRunner;
import io.murmur.leaderless.value.change.CopiedPage;
import io.murmur.leaderless.value.change.Lifetime;
import io.murmur.leaderless.value.change.Mutation;
import io.murmur.leaderless.value.change.WriteContent;
import io.murmur.leaderless.version.Dot;
import io.murmur.machine.Key;
import io.murmur.machine.Value;
import io.murmur.resp.Replies;
import io.murmur.resp.Reply;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// The program with which `COPY`, `RENAME` and `RESTORE` write a collection together with its expiry time, or one
/// of its pages. The reply is `OK` after the last page. After any other page, it is the `progress` for the next
/// one. It is 0 if `needsAbsentKey` is set and the key exists.
///
/// @param content the elements and the expiry time of the key. Null only for a further page without elements
/// @param progress the reply to the previous page, and empty for the first one
public record ContentWrite(@Nullable KeyContent content, Value progress, boolean isLast, boolean needsAbsentKey) {
    /// The name of the command. Clients cannot send it.
    private static final String COMMAND = "KV.CONTENT.WRITE";

    private static final Reply INTERRUPTED = new Reply.Failure(
            "TRYAGAIN",
            "the target key was deleted or replaced during the copy, its replica has changed, or the copy has paused"
                    + " for a minute; nothing was done");

    public Value toProgram() {
        BytesWriter out = new BytesWriter(256)
                .u8(isLast ? 1 : 0)
                .u8(needsAbsentKey ? 1 : 0)
                .bytes(progress.bytes());
        if (content != null) {
            new WriteContent(content.content(), content.expiry()).writeTo(out);
        }
        return Program.ofInternal(List.of(Value.of(COMMAND), Value.ofOwned(out.toByteArray())))
                .encode();
    }

    /// Returns the write of a program, or null if it is another program.
    static @Nullable ContentWrite of(Program program) {
        if (program.isTransaction() || !program.commands().getFirst().is(0, COMMAND)) {
            return null;
        }
        BytesReader in = new BytesReader(program.commands().getFirst().bytesAt(1));
        boolean isLast = in.count(1) == 1;
        boolean needsAbsentKey = in.count(1) == 1;
        Value progress = Value.ofOwned(in.bytes());
        WriteContent write = in.isAtEnd() && progress.length() > 0 ? null : WriteContent.read(in.skip(1));
        return new ContentWrite(
                write == null ? null : new KeyContent(write.content(), write.end()), progress, isLast, needsAbsentKey);
    }

    /// Writes to the only key. After a refusal, the replica does not use the reply.
    Reply applyTo(CommandRunner.Keys keys, long wallMillis) {
        Key key = keys.declared().getFirst();
        if (progress.length() > 0) {
            BytesReader in = new BytesReader(progress.bytes());
            return writePage(keys, Element.typeOf(in.u8()), in.i64(), Dot.readFrom(in), ContentPage.readPast(in));
        }
        KeyContent first = Objects.requireNonNull(content);
        if (needsAbsentKey
                && Objects.requireNonNull(keys.objectOf(key))
                                .typeAt(keys.namespace().conflict(), wallMillis)
                        != null) {
            return Replies.ZERO;
        } else if (isLast) {
            boolean _ = first.toWrites().stream().allMatch(write -> keys.apply(key, write));
            return Replies.OK;
        }
        KeyType type =
                Objects.requireNonNull(WriteContent.elementsOf(first.content())).type();
        return writePage(keys, type, first.expiry(), null, keys.pastOf(key));
    }

    /// @param earlierExpiry the expiry time of the source when the previous page was read
    private Reply writePage(
            CommandRunner.Keys keys,
            KeyType type,
            long earlierExpiry,
            @Nullable Dot earlierStart,
            CausalPast replaced) {
        Key key = keys.declared().getFirst();
        long expiry = content == null ? earlierExpiry : content.expiry();
        WriteContent elements = content == null ? null : new WriteContent(content.content(), Lifetime.PLAIN);
        Dot start = keys.copy(key, new CopiedPage(type, elements, earlierStart, replaced, isLast));
        if (start == null) {
            return INTERRUPTED;
        } else if (isLast) {
            boolean _ = expiry != Lifetime.PLAIN && keys.apply(key, new Mutation.Expire(expiry));
            return Replies.OK;
        }
        BytesWriter out = new BytesWriter(64).u8(Element.codeOf(type)).i64(expiry);
        start.writeTo(out);
        return Reply.bulk(ContentPage.writePast(replaced, out).toByteArray());
    }
}
