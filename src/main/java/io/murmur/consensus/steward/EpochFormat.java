package io.murmur.consensus.steward;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.bytes.MalformedBytes;
import io.murmur.cluster.bootstrap.durable.FormedCluster;
import io.murmur.cluster.bootstrap.durable.Texts;
import io.murmur.cluster.selfrepair.AbsenceReport;
import io.murmur.cluster.selfrepair.Inquiry;
import io.murmur.consensus.register.Acceptor;
import io.murmur.consensus.register.Ballot;
import io.murmur.consensus.register.RegisterMessage;
import io.murmur.machine.NodeId;
import io.murmur.machine.Value;

/// Encodes and decodes messages about epochs, and the stored promise of a steward. See "Epochs" in
/// `src/main/java/io/murmur/cluster/FORMATS.md`.
public final class EpochFormat {

    private static final int PROMISE_FORMAT = 1;
    // The types of epoch messages.
    private static final int ASK = 1;
    private static final int SAID = 2;
    private static final int DECIDED = 3;
    private static final int KNOWN = 4;
    private static final int JOIN = 5;
    private static final int REJECTED = 6;
    private static final int NAMES_ONLY_ITSELF = 7;
    private static final int INQUIRE = 8;
    private static final int REPORT = 9;
    // The types of the Paxos messages within them.
    private static final int PREPARE = 1;
    private static final int ACCEPT = 2;
    private static final int PROMISED = 3;
    private static final int ACCEPTED = 4;
    private static final int REFUSED = 5;
    private static final int TEXT_LENGTH_MAX = 1_000;

    private EpochFormat() {}

    public static byte[] encode(EpochMessage message) {
        BytesWriter out = new BytesWriter(128);
        switch (message) {
            case EpochMessage.Ask(var epoch, var isRecovery, var request) ->
                write(request, out.u8(ASK).varint(epoch).u8(isRecovery ? 1 : 0));
            case EpochMessage.Said(var epoch, var answer) ->
                write(answer, out.u8(SAID).varint(epoch));
            case EpochMessage.Decided(var formed) -> out.u8(DECIDED).bytes(formed.encode());
            case EpochMessage.Known(var epoch, var address, var bytes) ->
                write(address, out.u8(KNOWN).varint(epoch)).varint(bytes);
            case EpochMessage.Join(var name, var address, var token, var atOnce) ->
                write(token, write(address, write(name, out.u8(JOIN)))).u8(atOnce ? 1 : 0);
            case EpochMessage.Rejected(var reason) -> write(reason, out.u8(REJECTED));
            case EpochMessage.NamesOnlyItself() -> out.u8(NAMES_ONLY_ITSELF);
            case EpochMessage.Inquire(var inquiry) -> inquiry.writeTo(out.u8(INQUIRE));
            case EpochMessage.Report(var report) -> report.writeTo(out.u8(REPORT));
        }
        return out.toByteArray();
    }

    /// Decodes a message.
    ///
    /// @throws MalformedBytes if the bytes are not a valid message
    public static EpochMessage decode(byte[] bytes) {
        BytesReader in = new BytesReader(bytes);
        int kind = in.u8();
        EpochMessage message = switch (kind) {
            case ASK -> new EpochMessage.Ask(in.varint(), in.count(1) == 1, read(RegisterMessage.Request.class, in));
            case SAID -> new EpochMessage.Said(in.varint(), read(RegisterMessage.Answer.class, in));
            case DECIDED -> new EpochMessage.Decided(FormedCluster.decode(in.bytes()));
            case KNOWN -> new EpochMessage.Known(in.varint(), readSingleLineText(in), in.varint());
            case JOIN ->
                new EpochMessage.Join(
                        readSingleLineText(in), readSingleLineText(in), readSingleLineText(in), in.count(1) == 1);
            case REJECTED -> new EpochMessage.Rejected(readSingleLineText(in));
            case NAMES_ONLY_ITSELF -> new EpochMessage.NamesOnlyItself();
            case INQUIRE -> new EpochMessage.Inquire(Inquiry.readFrom(in));
            case REPORT -> new EpochMessage.Report(AbsenceReport.readFrom(in));
            default -> throw new MalformedBytes("a message about epochs has the unknown type " + kind);
        };
        in.expectEnd();
        return message;
    }

    public static byte[] encode(Promise promise) {
        BytesWriter out = new BytesWriter(128).u8(PROMISE_FORMAT);
        write(promise.acceptor().promised(), out.i64(promise.incarnation()).varint(promise.epoch()));
        write(promise.acceptor().accepted(), out);
        return out.toByteArray();
    }

    /// Decodes a promise.
    ///
    /// @throws MalformedBytes if the bytes are not a valid promise
    public static Promise decodePromise(byte[] bytes) {
        BytesReader in = new BytesReader(bytes);
        int format = in.u8();
        if (format != PROMISE_FORMAT) {
            throw new MalformedBytes("promises of format " + format + " are not known to this version");
        }
        Promise promise = new Promise(
                in.i64(), in.varint(), new Acceptor(readBallot(in), read(RegisterMessage.Accept.class, in)));
        in.expectEnd();
        return promise;
    }

    private static void write(RegisterMessage message, BytesWriter out) {
        write(message.ballot(), out);
        switch (message) {
            case RegisterMessage.Prepare _ -> out.u8(PREPARE);
            case RegisterMessage.Accept(_, var value) -> out.u8(ACCEPT).bytes(value.bytes());
            case RegisterMessage.Promised(_, var accepted) -> {
                write(accepted.ballot(), out.u8(PROMISED));
                out.bytes(accepted.value().bytes());
            }
            case RegisterMessage.Accepted _ -> out.u8(ACCEPTED);
            case RegisterMessage.Refused(_, var promised) -> write(promised, out.u8(REFUSED));
        }
    }

    private static <M extends RegisterMessage> M read(Class<M> expected, BytesReader in) {
        Ballot ballot = readBallot(in);
        int kind = in.u8();
        RegisterMessage message = switch (kind) {
            case PREPARE -> new RegisterMessage.Prepare(ballot);
            case ACCEPT -> readAccept(ballot, in);
            case PROMISED -> new RegisterMessage.Promised(ballot, readAccept(readBallot(in), in));
            case ACCEPTED -> new RegisterMessage.Accepted(ballot);
            case REFUSED -> new RegisterMessage.Refused(ballot, readBallot(in));
            default -> null;
        };
        if (message == null || !expected.isInstance(message)) {
            throw new MalformedBytes("expected a Paxos " + expected.getSimpleName() + ", but found the type " + kind);
        }
        return expected.cast(message);
    }

    private static RegisterMessage.Accept readAccept(Ballot ballot, BytesReader in) {
        return new RegisterMessage.Accept(ballot, Value.ofOwned(in.bytes()));
    }

    private static void write(Ballot ballot, BytesWriter out) {
        out.varint(ballot.round()).i64(ballot.node().bits()).i64(ballot.start());
    }

    private static Ballot readBallot(BytesReader in) {
        return new Ballot(in.varint(), new NodeId(in.i64()), in.i64());
    }

    private static BytesWriter write(String text, BytesWriter out) {
        Texts.write(out, text);
        return out;
    }

    /// Reads a text and rejects control characters. The text is written to the log, where a line break could forge a
    /// line.
    private static String readSingleLineText(BytesReader in) {
        String text = Texts.read(in);
        if (text.length() > TEXT_LENGTH_MAX || text.chars().anyMatch(Character::isISOControl)) {
            throw new MalformedBytes("a message about epochs has a text that is too long, or has control characters");
        }
        return text;
    }
}
