package io.murmur.load.upgrade;

import io.murmur.load.drill.Findings;
import io.murmur.load.target.Pause;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Checks the commands that the engine executes on leaderless keys, during an upgrade and after it.
///
/// In a command, `;` separates the commands of one connection. `@` stands for the beginning of keys that share a slot,
/// and `%` for that of keys that do not.
final class LeaderlessCommands {

    /// Sends commands over one connection to a node's plain port.
    interface Nodes {
        /// Returns the first error, or else the reply to the last command.
        String ask(int node, String[]... commands);
    }

    /// A command, and its reply with spaces between the elements.
    private record Step(String command, String reply) {}

    private static final String FAR = "4000000000000";
    private static final long PAUSE_MILLIS = 50;

    private static final String SET_UP = "SET @n 1; HSET @h f 1; ZADD @z 1 a 2 b; SET %gone x; SET %brief x";

    /// What every release shows after [#SET_UP].
    private static final List<Step> UNCHANGED = List.of(
            new Step("GET @n", "1"),
            new Step("HGETALL @h", "f 1"),
            new Step("ZRANGE @z 0 -1 WITHSCORES", "a 1 b 2"),
            new Step("EXISTS @stored @places @feed @lock %new", "0"),
            new Step("EXISTS %gone", "1"),
            new Step("PTTL %brief", "-1"));

    private static final List<Step> READS =
            List.of(new Step("ZUNION 2 @z @z WITHSCORES", "a 2 b 4"), new Step("BITFIELD_RO @n GET u8 0", "49"));

    private static final Step NO_FIELD_EXPIRY = new Step("HPEXPIRETIME @h FIELDS 1 f", "-1");

    private static final Step OVERWRITES =
            new Step("MULTI; SET %new x; DEL %gone; PEXPIREAT %brief " + FAR + "; EXEC", "OK 1 1");
    private static final List<Step> AFTER_OVERWRITES =
            List.of(new Step("GET %new", "x"), new Step("EXISTS %gone", "0"), new Step("PEXPIRETIME %brief", FAR));

    private static final List<Step> WRITES = List.of(
            new Step("INCRBYFLOAT @n 0.5", "1.5"),
            new Step("ZINCRBY @z 0.5 a", "1.5"),
            new Step("HPEXPIREAT @h " + FAR + " FIELDS 1 f", "1"),
            new Step("MULTI; HINCRBYFLOAT @h f 0.25; HINCRBYFLOAT @h f 0.5; EXEC", "1.25 1.75"),
            new Step("ZREMRANGEBYRANK @z 1 1", "1"),
            new Step("ZUNIONSTORE @stored 1 @z", "1"),
            new Step("RPUSH @feed b c", "2"),
            new Step("MULTI; LPUSH @feed a; LTRIM @feed 0 1; EXEC", "3 OK"),
            new Step("GEOADD @places 13.4 52.5 berlin", "1"));
    private static final List<Step> AFTER_WRITES = List.of(
            new Step("GET @n", "1.5"),
            new Step("HGETALL @h", "f 1.75"),
            new Step("HPEXPIRETIME @h FIELDS 1 f", FAR),
            new Step("ZRANGE @stored 0 -1 WITHSCORES", "a 1.5"),
            new Step("LRANGE @feed 0 -1", "a b"),
            new Step("GEOSEARCH @places FROMLONLAT 13 52 BYRADIUS 100 km", "berlin"));

    private static final List<Step> DECISIONS = List.of(
            new Step("WATCH @n; MULTI; APPEND @n 0; EXEC", "2"),
            new Step("SET @lock first NX", "OK"),
            new Step("SET @lock second NX", "null"),
            new Step("ZPOPMIN @z", "a 1"),
            new Step("EVAL return(redis.call('HINCRBYFLOAT',KEYS[1],'f',redis.call('GET',KEYS[2]))) 2 @h @n", "11"));
    private static final List<Step> AFTER_DECISIONS =
            List.of(new Step("GET @lock", "first"), new Step("ZRANGE @z 0 -1", "b"), new Step("HGETALL @h", "f 11"));

    private final Nodes nodes;
    private final List<String> prefixes;
    private final long limitMillis;
    private final Findings findings;
    private int rounds;
    private boolean hasFailed;

    /// @param prefixes the prefix of the keys of each namespace
    /// @param limitMillis the timeout for a write to become visible on all nodes
    LeaderlessCommands(Nodes nodes, List<String> prefixes, long limitMillis, Findings findings) {
        this.nodes = nodes;
        this.prefixes = prefixes;
        this.limitMillis = limitMillis;
        this.findings = findings;
    }

    /// Checks a cluster in which only some nodes are upgraded from a release before 0.6. These serve the new reads
    /// and transactions of overwrites. All nodes refuse the new writes.
    void checkDuringUpgrade(List<Integer> all, List<Integer> upgraded) {
        for (Round round : newRounds(all)) {
            if (upgraded.contains(round.node)) {
                round.expectRefusals(WRITES, "NOTSUPPORTED .*|EXECABORT .*NOTSUPPORTED .*");
                round.expectRefusals(DECISIONS, "(NOTSUPPORTED|EXECABORT) .*");
                round.awaitEverywhere(UNCHANGED);
                round.expectReplies(READS);
                round.expectReplies(List.of(OVERWRITES));
                round.awaitEverywhere(AFTER_OVERWRITES);
            } else {
                for (List<Step> steps : List.of(READS, List.of(OVERWRITES), WRITES, DECISIONS)) {
                    round.expectRefusals(steps, "(NOTSUPPORTED|EXECABORT|ERR) .*");
                }
                round.awaitEverywhere(UNCHANGED);
            }
            upgraded.forEach(reader -> round.expectReply(reader, NO_FIELD_EXPIRY));
        }
        findings.say("new leaderless commands sent to the nodes " + all + ", of which " + upgraded + " are upgraded");
    }

    /// Checks that all nodes serve the writes that 0.6 has added, and that they refuse decisions without the setting.
    void checkAfterUpgrade(List<Integer> all) {
        for (Round round : newRounds(all)) {
            round.expectRefusals(DECISIONS, "(NOTSUPPORTED|EXECABORT) .*conditions = best-effort.*");
            round.awaitEverywhere(UNCHANGED);
            round.expectReplies(WRITES);
            round.awaitEverywhere(AFTER_WRITES);
        }
        findings.say("fractions, expiring fields and transactions sent to the nodes " + all);
    }

    /// Checks that all nodes serve conditions and scripts, once the namespaces have `conditions = best-effort`.
    void checkConditions(List<Integer> all) {
        for (Round round : newRounds(all)) {
            round.expectReplies(DECISIONS);
            round.awaitEverywhere(AFTER_DECISIONS);
        }
        findings.say("conditions and scripts sent to the nodes " + all);
    }

    /// Returns a round for each node and namespace, whose keys all nodes have.
    private List<Round> newRounds(List<Integer> all) {
        List<Round> created = new ArrayList<>();
        for (String prefix : prefixes) {
            for (int node : all) {
                Round round = new Round(prefix, rounds++, node, all);
                round.expectReplies(List.of(new Step(SET_UP, "OK")));
                created.add(round);
            }
        }
        created.forEach(round -> round.awaitEverywhere(UNCHANGED));
        return created;
    }

    /// The commands of one node on its own keys.
    private final class Round {
        private final String prefix;
        private final int number;
        private final int node;
        private final List<Integer> all;

        Round(String prefix, int number, int node, List<Integer> all) {
            this.prefix = prefix;
            this.number = number;
            this.node = node;
            this.all = all;
        }

        void expectReplies(List<Step> steps) {
            steps.forEach(step -> expectReply(node, step));
        }

        void expectReply(int asked, Step step) {
            judge(asked, step, ask(asked, step), Pattern.quote(step.reply()));
        }

        void expectRefusals(List<Step> steps, String pattern) {
            steps.forEach(step -> judge(node, step, ask(node, step), pattern));
        }

        /// A read of a `passive` key may be stale for a while. After a wrong reply, nothing waits any more.
        void awaitEverywhere(List<Step> reads) {
            long endNanos = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(limitMillis);
            for (int reader : all) {
                reads.forEach(read -> await(reader, read, endNanos));
            }
        }

        private void await(int reader, Step read, long endNanos) {
            String reply = ask(reader, read);
            while (!reply.equals(read.reply()) && !hasFailed && System.nanoTime() - endNanos < 0) {
                Pause.millis(PAUSE_MILLIS);
                reply = ask(reader, read);
            }
            judge(reader, read, reply, Pattern.quote(read.reply()));
        }

        private String textOf(Step step) {
            return step.command()
                    .replace("@", prefix + "{round-" + number + "}")
                    .replace("%", prefix + "round-" + number + "-");
        }

        private String ask(int asked, Step step) {
            String[][] commands = Stream.of(textOf(step).split("; ", -1))
                    .map(command -> command.split(" ", -1))
                    .toArray(String[][]::new);
            return nodes.ask(asked, commands).replace('\n', ' ');
        }

        private void judge(int asked, Step step, String reply, String pattern) {
            if (!reply.matches(pattern)) {
                hasFailed = true;
                findings.fault(
                        "node " + asked + " answers " + textOf(step) + " with " + reply + " instead of " + pattern);
            }
        }
    }
}
