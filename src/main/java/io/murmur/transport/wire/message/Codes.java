package io.murmur.transport.wire.message;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.bytes.MalformedBytes;
import io.murmur.leaderless.antientropy.message.Flaw;
import io.murmur.leaderless.operation.message.Failure;
import io.murmur.leaderless.replica.message.ListedRow.Visibility;
import io.murmur.leaderless.replica.message.ReplicaReply.KeyVote;
import io.murmur.leaderless.replica.message.ReplicaReply.Memory;
import io.murmur.leaderless.value.change.Refusal;
import io.murmur.machine.trace.Stage;
import io.murmur.machine.transfer.message.StopReason;
import java.util.function.ToIntFunction;

/// Maps the constants of an enum to bytes. The mapping never changes. Ordinals are not used, because they change
/// with the order of the constants.
///
/// @param <E> the enum
final class Codes<E extends Enum<E>> {

    static final Codes<Memory> MEMORY = new Codes<>(Memory.values(), Codes::codeOf);
    static final Codes<Flaw.Kind> FLAW = new Codes<>(Flaw.Kind.values(), Codes::codeOf);
    static final Codes<Refusal> REFUSAL = new Codes<>(Refusal.values(), Codes::codeOf);
    static final Codes<Stage> STAGE = new Codes<>(Stage.values(), Codes::codeOf);
    static final Codes<Failure> FAILURE = new Codes<>(Failure.values(), Codes::codeOf);
    static final Codes<StopReason> STOP_REASON = new Codes<>(StopReason.values(), Codes::codeOf);
    static final Codes<Visibility> VISIBILITY = new Codes<>(Visibility.values(), Codes::codeOf);
    static final Codes<KeyVote> KEY_VOTE = new Codes<>(KeyVote.values(), Codes::codeOf);

    private final E[] constants;
    private final ToIntFunction<E> toCode;

    private Codes(E[] constants, ToIntFunction<E> toCode) {
        this.constants = constants;
        this.toCode = toCode;
    }

    void write(E constant, BytesWriter out) {
        out.u8(toCode.applyAsInt(constant));
    }

    E read(BytesReader in) {
        int code = in.u8();
        for (E constant : constants) {
            if (toCode.applyAsInt(constant) == code) {
                return constant;
            }
        }
        throw new MalformedBytes("code " + code + " is not known to this version");
    }

    private static int codeOf(Memory memory) {
        return switch (memory) {
            case SEEN -> 1;
            case NEVER -> 2;
            case FORGOTTEN -> 3;
        };
    }

    private static int codeOf(KeyVote vote) {
        return switch (vote) {
            case AGREES -> 1;
            case NOT_YET -> 2;
            case OBSOLETE -> 3;
        };
    }

    private static int codeOf(Visibility visibility) {
        return switch (visibility) {
            case LIVING -> 1;
            case ENDED -> 2;
            case NOTHING -> 3;
        };
    }

    private static int codeOf(Flaw.Kind flaw) {
        return switch (flaw) {
            case OBJECT_UNREADABLE -> 1;
            case OBJECT_UNLIKE_INDEX -> 2;
            case INDEX_UNREADABLE -> 3;
            case INDEX_UNLIKE_TREE -> 4;
            case TOO_LARGE_TO_REPAIR -> 5;
        };
    }

    private static int codeOf(Refusal refusal) {
        return switch (refusal) {
            case OVERLOADED -> 1;
            case NOT_AN_OWNER -> 2;
            case BOOTSTRAPPING -> 3;
            case TOO_MANY_SIBLINGS -> 4;
            case DISK_FULL -> 5;
            case CLOCK_AHEAD -> 6;
            case FOREIGN_CONTEXT -> 7;
            case ROTTEN -> 8;
            case SEEN_BEFORE -> 9;
            case LOOKED_UP -> 15;
            case BEHIND -> 16;
            case NO_SUCH_KEY -> 10;
            case NOT_A_NUMBER -> 11;
            case OUT_OF_RANGE -> 12;
            case WRONG_TYPE -> 13;
            case TOO_MANY_ELEMENTS -> 14;
        };
    }

    private static int codeOf(StopReason reason) {
        return switch (reason) {
            case WITHDRAWN -> 1;
            case UNKNOWN_TRANSFER -> 2;
            case OTHER_BOOT -> 3;
            case TOO_LARGE -> 4;
            case DAMAGED -> 5;
        };
    }

    private static int codeOf(Stage stage) {
        return switch (stage) {
            case DOOR_LINE -> 1;
            case DOOR -> 2;
            case DOOR_RETURN -> 3;
            case COORDINATOR_QUEUE -> 4;
            case COORDINATOR -> 5;
            case LINK -> 6;
            case REPLICA_QUEUE -> 7;
            case REPLICA -> 8;
            case OWNER_QUEUE -> 9;
            case OWNER -> 10;
            case SILENCE -> 11;
            case MAJORITY -> 12;
            case READ -> 13;
            case LOCK -> 14;
            case PREPARE -> 15;
            case DECIDE -> 16;
            case COMMIT -> 17;
            case ACCEPT -> 18;
        };
    }

    private static int codeOf(Failure failure) {
        return switch (failure) {
            case OVERLOADED -> 1;
            case TOO_FEW_OWNERS -> 2;
            case TRY_AGAIN -> 3;
            case UNKNOWN -> 4;
            case TOO_MANY_SIBLINGS -> 5;
            case DISK_FULL -> 6;
            case CLOCK_AHEAD -> 7;
            case FOREIGN_CONTEXT -> 8;
            case ROTTEN -> 9;
            case NO_SUCH_KEY -> 10;
            case NOT_A_NUMBER -> 11;
            case OUT_OF_RANGE -> 12;
            case WRONG_TYPE -> 13;
            case COPYING -> 15;
            case TOO_MANY_ELEMENTS -> 14;
        };
    }
}
