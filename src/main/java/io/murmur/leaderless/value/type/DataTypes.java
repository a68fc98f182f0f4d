package io.murmur.leaderless.value.type;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.MalformedBytes;
import io.murmur.leaderless.value.ConversionMark;
import io.murmur.leaderless.value.Element;
import io.murmur.leaderless.value.FieldLifetime;
import io.murmur.leaderless.value.ObjectCodec;
import io.murmur.leaderless.value.OmittedElements;
import io.murmur.leaderless.value.RowNote;
import io.murmur.leaderless.value.RowSpan;
import io.murmur.leaderless.value.RowStage;
import io.murmur.leaderless.value.Sibling;
import io.murmur.leaderless.value.StageVote;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.leaderless.value.change.Mutation;
import io.murmur.leaderless.value.change.TypeChange;
import io.murmur.leaderless.value.change.WriteContent;
import io.murmur.leaderless.value.type.collection.ConditionalScore;
import io.murmur.leaderless.value.type.collection.CountedElement;
import io.murmur.leaderless.value.type.collection.ElementChange;
import io.murmur.leaderless.value.type.counter.Amount;
import io.murmur.leaderless.value.type.hyperloglog.HyperLogLogAdd;
import io.murmur.leaderless.value.type.hyperloglog.HyperLogLogAddition;

/// The registry of all data types. It maps the kind codes in encoded objects and messages to the parts and
/// changes of each type. A code is never reused, and a version that does not know a code refuses the bytes.
public final class DataTypes {

    private DataTypes() {}

    /// Decodes an object that fills the whole array `encoded`. The object keeps this array as its encoded form.
    ///
    /// @throws MalformedBytes when the bytes are not an object or a checksum does not match
    public static StoredObject readObject(byte[] encoded) {
        return ObjectCodec.decode(encoded, DataTypes::readPart);
    }

    /// Reads a part that [io.murmur.leaderless.value.Part#writeTo] has written.
    private static Sibling readPart(int kind, Sibling event, BytesReader in) {
        return switch (kind) {
            case Amount.KIND, Amount.KIND_WITH_EXPIRY, Amount.KIND_WITH_FRACTION -> Amount.read(kind, event, in);
            case Element.KIND -> Element.readContent(event, in);
            case ConditionalScore.KIND -> ConditionalScore.read(event, in);
            case HyperLogLogAddition.KIND -> HyperLogLogAddition.read(event, in);
            case RowSpan.KIND -> RowSpan.read(event, in);
            case StageVote.KIND -> StageVote.read(event, in);
            case RowStage.KIND -> RowStage.read(event, in);
            case ConversionMark.KIND -> ConversionMark.read(event, in);
            case RowNote.KIND -> RowNote.read(event, in);
            case OmittedElements.KIND -> OmittedElements.read(event, in);
            case FieldLifetime.KIND -> FieldLifetime.read(event, in);
            case CountedElement.KIND, CountedElement.KIND_EXTENDED -> CountedElement.read(kind, event, in);
            default -> throw new MalformedBytes("siblings of kind " + kind + " are not known to this version");
        };
    }

    /// Reads a [TypeChange] or a [WriteContent]. Increments of a whole key are not read here, because messages mark
    /// them with separate flags.
    ///
    /// @throws MalformedBytes when the bytes are not a change, or this version does not know its type
    public static Mutation readChange(BytesReader in) {
        int kind = in.u8();
        return switch (kind) {
            case WriteContent.KIND -> WriteContent.read(in);
            case HyperLogLogAdd.KIND -> HyperLogLogAdd.read(in);
            // All other codes belong to collections. Their bits encode the type and the kind of change.
            default -> ElementChange.read(kind, in);
        };
    }
}
