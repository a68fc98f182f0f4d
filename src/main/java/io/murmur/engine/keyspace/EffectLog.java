package io.murmur.engine.keyspace;

import io.murmur.encoding.KeyType;
import io.murmur.encoding.hyperloglog.HyperLogLog;
import io.murmur.machine.Key;
import io.murmur.resp.Request;
import java.util.List;
import java.util.function.Supplier;

/// Receives what commands mean, for a protocol that merges concurrent changes, or for a change feed. The changed rows
/// do not show that: a counter that has gone from 1 to 2 may have been set or incremented, and a field that was set to
/// its old value has not changed at all.
///
/// A command reports an effect once it cannot fail any more. A key that it writes without reporting an effect is
/// replaced as a whole. The byte arrays must not be modified.
public interface EffectLog {

    /// The log of a protocol that replicates rows.
    EffectLog NONE = new EffectLog() {};

    /// Returns whether effects are worth the work of finding them.
    default boolean isRecording() {
        return false;
    }

    /// Reports that the row of a key, or a hidden row, was written or deleted.
    default void onWrite(Key key) {}

    /// Reports that the command builds a new collection for a key. The effects that it reports for that key do not
    /// apply to the old value.
    default void onReplacing(Key key) {}

    /// Reports the end of a command, even of a failed one.
    default void onCommandEnd(Workspace workspace) {}

    /// Reports a key's new expiry time, which is in the future or [Item#NEVER].
    default void expire(Key key, long expiresAt) {}

    default void add(Key key, long amount) {}

    /// Reports a fractional increment by the text of its result.
    default void addFraction(Key key, byte[] result) {}

    /// Reports the registers of the elements that were added to a HyperLogLog.
    default void addToHyperLogLog(Key key, Supplier<HyperLogLog> sketch) {}

    default void addMember(Key key, byte[] member) {}

    /// Reports a new value of a hash field, which also ends the field's expiry time.
    default void putField(Key key, byte[] field, byte[] value) {}

    default void putScore(Key key, byte[] member, double score) {}

    /// Reports a score that was written because it is greater than the old one, or else because it is less.
    default void putScoreIf(Key key, byte[] member, double score, boolean isGreater) {}

    default void remove(Key key, KeyType type, byte[] name) {}

    default void addToField(Key key, byte[] field, long amount) {}

    /// Reports a fractional increment by the text of its result.
    default void addFractionToField(Key key, byte[] field, byte[] result) {}

    /// Reports an increment of a score by its result, which is finite.
    default void addToScore(Key key, byte[] member, double result) {}

    /// Reports a field's new expiry time, which is in the future or [Item#NEVER].
    default void expireField(Key key, byte[] field, long expiresAt) {}

    /// Reports a new element at one end of a list.
    default void push(Key key, boolean isLeft, byte[] value) {}

    /// Reports that the elements of a list from index `from` to `to`, exclusive, were removed. The range may be empty.
    default void removeItems(Key key, long from, long to) {}

    // Only a change feed needs the rest.

    /// Returns whether an expired key must be reported even if a command only overwrites it.
    default boolean needsRemovals() {
        return false;
    }

    /// Reports that a key was deleted without a client's command for that key.
    default void onRemoved(Workspace workspace, Key key, Item item, Cause cause) {}

    /// Reports the removal of expired fields, by their names in the hash's [Elements].
    default void onFieldsExpired(Workspace workspace, Key key, List<byte[]> elementNames) {}

    /// Reports the start of a flush. The deletions follow.
    ///
    /// @param id the same number in all groups and attempts of this flush
    default void onFlush(Workspace workspace, int databaseMask, long id) {}

    /// Reports that a key gets a new item, which is not derived from its old one.
    default void onPut(Key key) {}

    /// Reports that a key was renamed or copied within its group.
    default void onCopied(Key from, Key to, boolean isMove) {}

    /// Reports that the running command describes its whole change of a key, because it depends only on that key.
    default void asCommand(Key key, Request command) {}

    /// Reports one step of a change of a stream as a command. A word is a text, a number or an array of bytes.
    default void changeStream(Key key, Supplier<List<Object>> words) {}

    /// Reports that a stream was saved. Its changes are those reported, even if there are none.
    default void onStreamSaved(Key key) {}

    /// Reports the result of an increment of a field.
    default void changeField(Key key, byte[] field, byte[] value, long expiresAt) {}

    /// Offers the removal of a range of a sorted set. If this returns false, each member is reported.
    default boolean removeRanks(Key key, long from, long to) {
        return false;
    }
}
