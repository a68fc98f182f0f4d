package io.murmur.consensus.paxos;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.bytes.MalformedBytes;
import io.murmur.consensus.group.message.GroupMessage;
import io.murmur.consensus.group.rows.WantedRows;
import io.murmur.consensus.group.state.Caller;
import io.murmur.engine.keyspace.HiddenKeys;
import io.murmur.engine.keyspace.Item;
import io.murmur.engine.keyspace.Pages;
import io.murmur.machine.Key;
import io.murmur.machine.NodeId;
import io.murmur.machine.Safeguards;
import io.murmur.machine.Value;
import io.murmur.resp.Replies;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// Tests the binary format of Paxos messages and of an acceptor's stored state.
final class PaxosFormatTest {

    private static final Key KEY = Key.of("k");
    private static final Ballot BALLOT = new Ballot(1, 2, -3, 4);
    private static final PurgeHistory FORGOTTEN =
            new PurgeHistory(List.of(new PurgeHistory.Mark(new Caller(new NodeId(5), 6), 7)), 8);
    private static final Proposal PROPOSAL = proposal();
    private static final GroupMessage.AttemptId ATTEMPT =
            new GroupMessage.AttemptId(new Caller(new NodeId(5), 6), 7, 8);

    private static final List<PaxosMessage> MESSAGES = List.of(
            new PaxosMessage.Read(1, 2, KEY),
            new PaxosMessage.Prepare(1, 2, KEY, BALLOT, Ballot.NONE),
            new PaxosMessage.Accept(1, 2, KEY, PROPOSAL),
            new PaxosMessage.Purge(2, KEY, BALLOT, FORGOTTEN),
            new PaxosMessage.Holds(1, BALLOT),
            new PaxosMessage.Promised(1, Proposal.NONE, FORGOTTEN),
            new PaxosMessage.Accepted(1),
            new PaxosMessage.Refused(1, BALLOT),
            new PaxosMessage.AskPage(1, 2, new PaxosMessage.Terms(3, 4, FORGOTTEN), new WantedRows(KEY, 5), true),
            new PaxosMessage.Page(
                    1, true, 3, FORGOTTEN, List.of(new PaxosMessage.Listed(KEY, PROPOSAL.withoutState()))),
            new PaxosMessage.Summary(
                    2,
                    true,
                    false,
                    LongStream.range(0, Ledger.RANGE_COUNT).boxed().toList()),
            new PaxosMessage.Sample(2, ATTEMPT, BALLOT),
            new PaxosMessage.Offer(2, KEY, BALLOT, new GroupMessage.Decided(ATTEMPT, Replies.OK, 9, 1, 0, 2, 3)));

    private static Proposal proposal() {
        Register register = new Register(KEY, Proposal.NONE);
        register.put(KEY, Item.text(Value.of("v").bytes()).withExpiry(9));
        register.put(HiddenKeys.LAST_TOKEN, Pages.encodeCounter(10));
        register.storeReply(new PlayedGroup(Safeguards.ALL).command("SET", "k", "v"), Replies.OK);
        return register.toProposal(BALLOT, 11, 12);
    }

    private static byte[] bytesOf(Consumer<BytesWriter> writer) {
        BytesWriter out = new BytesWriter(64);
        writer.accept(out);
        return out.toByteArray();
    }

    private static byte[] bytesOf(PaxosMessage message) {
        return bytesOf(out -> PaxosFormat.write(message, out));
    }

    @Test
    void messagesAreReadAsTheyWereWritten() {
        MESSAGES.forEach(message -> assertEquals(message, PaxosFormat.read(new BytesReader(bytesOf(message)))));
    }

    /// Other versions read these bytes from the network and from disks, so the file must not change.
    @Test
    void formatsStayTheSame() throws IOException {
        Ledger ledger = new Ledger(true);
        Map<String, byte[]> all = new LinkedHashMap<>();
        MESSAGES.forEach(message -> all.put(message.getClass().getSimpleName(), bytesOf(message)));
        all.put("row", PROPOSAL.toRow().item().content().value().bytes());
        all.put("stored", bytesOf(ledger.store(KEY, Ballot.NONE, PROPOSAL, 13)));
        all.put("pledged", bytesOf(ledger.changeState(ledger.state().atLeast(BALLOT, 14, FORGOTTEN))));
        all.put("checkpoint", bytesOf(ledger.checkpoint()));

        List<String> lines = all.entrySet().stream()
                .map(one -> one.getKey() + " " + HexFormat.of().formatHex(one.getValue()))
                .toList();
        assertEquals(Files.readAllLines(Path.of("src/test/resources/golden/paxos.txt")), lines);
    }

    @Test
    void damagedMessageIsReadOrRefused() {
        SplittableRandom random = new SplittableRandom(57);
        int refused = 0;
        for (int i = 0; i < 20_000; i++) {
            byte[] whole = bytesOf(MESSAGES.get(i % MESSAGES.size()));
            byte[] bytes = random.nextInt(4) == 0 ? Arrays.copyOf(whole, 1 + random.nextInt(whole.length)) : whole;
            bytes[random.nextInt(bytes.length)] = (byte) random.nextInt();
            try {
                assertInstanceOf(PaxosMessage.class, PaxosFormat.read(new BytesReader(bytes)));
            } catch (MalformedBytes _) {
                refused++;
            }
        }
        assertTrue(refused > 5_000, refused + " were refused");
    }

    @Test
    void replayContinuesAfterCheckpointAndNoticesGap() {
        Ledger ledger = new Ledger(true);
        byte[] first = bytesOf(ledger.store(Key.of("old"), Ballot.NONE, PROPOSAL, 1));
        byte[] checkpoint = bytesOf(ledger.checkpoint());
        byte[] second = bytesOf(ledger.store(KEY, Ballot.NONE, PROPOSAL, 2));
        byte[] third = bytesOf(ledger.suspend());

        Ledger whole = new Ledger(new BytesReader(checkpoint));
        Stream.of(first, second, third).forEach(entry -> whole.replay(new BytesReader(entry)));
        Map<Key, Proposal> replayed = new TreeMap<>();
        whole.takeReplayed(replayed::put);
        Ledger torn = new Ledger(new BytesReader(checkpoint));
        torn.replay(new BytesReader(third));

        assertEquals(Map.of(KEY, PROPOSAL), replayed);
        assertEquals(ledger.digests(), whole.digests());
        assertTrue(whole.isRestored());
        assertFalse(whole.hasGap());
        assertTrue(torn.hasGap());
    }
}
