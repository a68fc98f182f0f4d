package io.murmur.consensus.paxos;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.bytes.MalformedBytes;
import io.murmur.consensus.group.message.GroupFormat;
import io.murmur.consensus.group.message.GroupMessage;
import io.murmur.consensus.group.message.StepFormat;
import io.murmur.consensus.group.rows.WantedRows;
import io.murmur.consensus.group.state.Caller;
import io.murmur.machine.Key;
import io.murmur.machine.Message;
import java.util.Objects;
import java.util.stream.Stream;

/// Encodes and decodes the messages that Paxos replicas send to each other.
public final class PaxosFormat {

    private static final int READ = 1;
    private static final int PREPARE = 2;
    private static final int ACCEPT = 3;
    private static final int PURGE = 4;
    private static final int HOLDS = 5;
    private static final int PROMISED = 6;
    private static final int ACCEPTED = 7;
    private static final int REFUSED = 8;
    private static final int ASK_PAGE = 9;
    private static final int PAGE = 10;
    private static final int SUMMARY = 11;
    private static final int ACCEPT_OF_WRITER = 12;
    private static final int SAMPLE = 13;
    private static final int OFFER = 14;

    private PaxosFormat() {}

    public static void write(Message message, BytesWriter out) {
        switch ((PaxosMessage) message) {
            case PaxosMessage.Read request -> writeHeader(READ, request, out);
            case PaxosMessage.Prepare request ->
                request.known().writeTo(request.ballot().writeTo(writeHeader(PREPARE, request, out)));
            case PaxosMessage.Accept request
            // An accept with a `NOLOOP` writer has its own type, because it has an additional field.
            when request.writer() != 0 ->
                request.proposal()
                        .writeTo(writeHeader(ACCEPT_OF_WRITER, request, out))
                        .i64(request.writer());
            case PaxosMessage.Accept request -> request.proposal().writeTo(writeHeader(ACCEPT, request, out));
            case PaxosMessage.Purge(var epoch, var key, var ballot, var purgeHistory) ->
                purgeHistory.writeTo(ballot.writeTo(out.u8(PURGE).varint(epoch).bytes(key.bytes())));
            case PaxosMessage.Holds(var requestId, var ballot) ->
                ballot.writeTo(out.u8(HOLDS).i64(requestId));
            case PaxosMessage.Promised(var requestId, var newer, var purgeHistory) ->
                purgeHistory.writeTo(newer.writeTo(out.u8(PROMISED).i64(requestId)));
            case PaxosMessage.Accepted(var requestId) -> out.u8(ACCEPTED).i64(requestId);
            case PaxosMessage.Refused(var requestId, var ballot) ->
                ballot.writeTo(out.u8(REFUSED).i64(requestId));
            case PaxosMessage.Sample(var epoch, var attemptId, var ballot) -> {
                attemptId.caller().writeTo(out.u8(SAMPLE).varint(epoch));
                ballot.writeTo(out.varint(attemptId.number()).varint(attemptId.attempt()));
            }
            case PaxosMessage.Offer(var epoch, var key, var ballot, var reply) ->
                GroupFormat.write(
                        reply, ballot.writeTo(out.u8(OFFER).varint(epoch).bytes(key.bytes())));
            case PaxosMessage.AskPage request -> writeAskPage(request, out);
            case PaxosMessage.Page page -> writePage(page, out);
            case PaxosMessage.Summary(var epoch, var isRequest, var isSweeping, var digests) -> {
                out.u8(SUMMARY).varint(epoch).u8(isRequest ? 1 : 0).u8(isSweeping ? 1 : 0);
                digests.forEach(out::i64);
            }
        }
    }

    private static BytesWriter writeHeader(int messageType, PaxosMessage.Ask request, BytesWriter out) {
        return out.u8(messageType)
                .i64(request.requestId())
                .varint(request.epoch())
                .bytes(request.key().bytes());
    }

    private static void writeAskPage(PaxosMessage.AskPage request, BytesWriter out) {
        PaxosMessage.Terms terms = request.terms();
        out.u8(ASK_PAGE)
                .i64(request.requestId())
                .varint(request.epoch())
                .varint(terms.reserved())
                .varint(terms.active());
        Key startAfter = Objects.requireNonNullElse(request.rows().key(), Key.beforeHash(0));
        terms.purgeHistory().writeTo(out).i64(startAfter.hash()).bytes(startAfter.bytes());
        out.varint(request.rows().limit()).i64(request.rows().databases()).u8(request.withValues() ? 1 : 0);
    }

    private static void writePage(PaxosMessage.Page page, BytesWriter out) {
        page.purgeHistory()
                .writeTo(out.u8(PAGE)
                        .i64(page.requestId())
                        .u8(page.isVoter() ? 1 : 0)
                        .varint(page.era()));
        StepFormat.writeList(
                page.registers(),
                (element, writer) ->
                        element.proposal().writeTo(writer.bytes(element.key().bytes())),
                out);
    }

    public static Message read(BytesReader in) {
        int messageType = in.u8();
        return switch (messageType) {
            case READ -> new PaxosMessage.Read(in.i64(), in.varint(), Key.ofOwned(in.bytes()));
            case PREPARE ->
                new PaxosMessage.Prepare(
                        in.i64(), in.varint(), Key.ofOwned(in.bytes()), Ballot.readFrom(in), Ballot.readFrom(in));
            case ACCEPT ->
                new PaxosMessage.Accept(in.i64(), in.varint(), Key.ofOwned(in.bytes()), Proposal.readFrom(in));
            case ACCEPT_OF_WRITER ->
                new PaxosMessage.Accept(
                        in.i64(), in.varint(), Key.ofOwned(in.bytes()), Proposal.readFrom(in), in.i64());
            case PURGE ->
                new PaxosMessage.Purge(
                        in.varint(), Key.ofOwned(in.bytes()), Ballot.readFrom(in), PurgeHistory.readFrom(in));
            case HOLDS -> new PaxosMessage.Holds(in.i64(), Ballot.readFrom(in));
            case PROMISED -> new PaxosMessage.Promised(in.i64(), Proposal.readFrom(in), PurgeHistory.readFrom(in));
            case ACCEPTED -> new PaxosMessage.Accepted(in.i64());
            case REFUSED -> new PaxosMessage.Refused(in.i64(), Ballot.readFrom(in));
            case SAMPLE ->
                new PaxosMessage.Sample(
                        in.varint(),
                        new GroupMessage.AttemptId(Caller.readFrom(in), in.varint(), in.count(Integer.MAX_VALUE)),
                        Ballot.readFrom(in));
            case OFFER ->
                new PaxosMessage.Offer(in.varint(), Key.ofOwned(in.bytes()), Ballot.readFrom(in), readReply(in));
            case ASK_PAGE ->
                new PaxosMessage.AskPage(
                        in.i64(),
                        in.varint(),
                        new PaxosMessage.Terms(in.varint(), in.varint(), PurgeHistory.readFrom(in)),
                        new WantedRows(readPosition(in), in.count(Integer.MAX_VALUE), (int) in.i64()),
                        in.u8() != 0);
            case PAGE ->
                new PaxosMessage.Page(
                        in.i64(),
                        in.u8() != 0,
                        in.varint(),
                        PurgeHistory.readFrom(in),
                        StepFormat.readList(
                                in,
                                element -> new PaxosMessage.Listed(
                                        Key.ofOwned(element.bytes()), Proposal.readFrom(element))));
            case SUMMARY ->
                new PaxosMessage.Summary(
                        in.varint(),
                        in.u8() != 0,
                        in.u8() != 0,
                        Stream.generate(in::i64).limit(Ledger.RANGE_COUNT).toList());
            default -> throw new MalformedBytes("a Paxos message has the unknown type " + messageType);
        };
    }

    private static GroupMessage.Decided readReply(BytesReader in) {
        if (GroupFormat.read(in) instanceof GroupMessage.Decided reply) {
            return reply;
        }
        throw new MalformedBytes("a Paxos offer contains no reply");
    }

    /// Reads a position in the key order, which is either a key or the position just before a hash.
    private static Key readPosition(BytesReader in) {
        long hash = in.i64();
        byte[] bytes = in.bytes();
        return bytes.length == 0 ? Key.beforeHash(hash) : Key.ofOwned(bytes);
    }
}
