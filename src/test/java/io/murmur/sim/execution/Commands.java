package io.murmur.sim.execution;

import io.murmur.encoding.rdb.DumpReader;
import io.murmur.leaderless.value.change.Lifetime;
import io.murmur.leaderless.value.change.Mutation;
import io.murmur.leaderless.value.type.collection.AddToElement;
import io.murmur.leaderless.value.type.collection.PutElements;
import io.murmur.leaderless.value.type.collection.RemoveElements;
import io.murmur.leaderless.value.type.counter.CounterAdd;
import io.murmur.leaderless.value.type.hyperloglog.HyperLogLogAdd;
import io.murmur.machine.Value;
import io.murmur.resp.Reply;
import io.murmur.sim.World;
import io.murmur.sim.execution.SimCommand.Step;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Draws the commands of one run. Every increment and every written value of a cell is different ([Tally]).
final class Commands {

    /// The commands for a key of the kind `MIXED`. `%t` stands for an expiry time.
    private static final List<String> MIXED = List.of(
            "SET %s 5",
            "SET %s text KEEPTTL",
            "SET %s 7 PXAT %t",
            "APPEND %s 1",
            "SETBIT %s 6 1",
            "GETDEL %s",
            "DEL %s",
            "DECRBY %s 3",
            "INCRBYFLOAT %s -0.1",
            "HSET %s x 1 y text",
            "HINCRBY %s x -2",
            "HINCRBYFLOAT %s x 0.1",
            "HPEXPIREAT %s %t FIELDS 2 x y",
            "HDEL %s x y",
            "SADD %s x y",
            "SPOP %s",
            "ZADD %s GT 2 x 3 y",
            "ZINCRBY %s 0.1 x",
            "ZUNIONSTORE %s 2 %s %s",
            "ZPOPMAX %s",
            "GEOADD %s 13.4 52.5 x",
            "PFADD %s x",
            "RPUSH %s 2 1",
            "LPOP %s",
            "SORT %s ALPHA STORE %s",
            "PEXPIREAT %s %t");

    private final World world;
    private final SplittableRandom random;
    private final List<WorkloadKey> keys;
    private final boolean setsExpiries;
    /// The share of the commands that remove or replace something. Without them, every increment must count.
    private final int removalPercent;
    private final Map<Cell, Integer> digits = new LinkedHashMap<>();
    private final Map<Cell, Integer> tokens = new LinkedHashMap<>();
    private final ListWorkload lists;
    private int jobs;

    Commands(World world, SplittableRandom random, List<WorkloadKey> keys, boolean setsExpiries) {
        this.world = world;
        this.random = random;
        this.keys = keys;
        this.lists = new ListWorkload(random);
        this.setsExpiries = setsExpiries;
        this.removalPercent = pick(List.of(0, 15, 40, 60));
    }

    /// Returns a command that changes the key.
    SimCommand write(WorkloadKey key) {
        return switch (key.kind()) {
            case LOCK -> lock(key);
            case QUEUE -> queue(key);
            case MIXED -> mixed(key);
            case TEXT, HASH, SCORES, LIST, SET, HYPERLOGLOG -> writeCell(key);
        };
    }

    private SimCommand writeCell(WorkloadKey key) {
        Cell cell = pick(key.cells());
        if (setsExpiries && random.nextInt(5) == 0) {
            return key.kind() == KeyKind.HASH && random.nextInt(3) != 0 ? expireField(key, cell) : expire(key);
        }
        boolean removes = random.nextInt(100) < removalPercent;
        return switch (key.kind()) {
            case LIST -> lists.write(key, removes);
            case SET -> removes ? removeMembers(key, cell) : putMember(key, cell);
            case HYPERLOGLOG -> removes ? delete(key) : addToHyperLogLog(key, cell);
            case TEXT, HASH, SCORES, LOCK, QUEUE, MIXED ->
                !removes ? add(key, cell) : random.nextBoolean() ? put(key, cell) : remove(key, cell);
        };
    }

    /// Returns a command that reads all cells of the key, or null if there is none.
    @Nullable
    SimCommand read(WorkloadKey key) {
        String elements = String.join(" ", key.kind().elements());
        String line = switch (key.kind()) {
            case TEXT -> "GET %s";
            case LIST -> "LRANGE %s 0 -1";
            case HASH -> "HMGET %s " + elements;
            case SCORES -> "ZMSCORE %s " + elements;
            case SET -> "SMISMEMBER %s " + elements;
            case HYPERLOGLOG, LOCK, QUEUE, MIXED -> null;
        };
        return line == null ? null : SimCommand.of("read", key, line, List.of()).replying(reply -> readsIn(key, reply));
    }

    private static List<Step> readsIn(WorkloadKey key, Reply reply) {
        List<Reply> values = reply instanceof Reply.Array(var elements) ? elements : List.of(reply);
        if (key.kind() == KeyKind.LIST) {
            return ListWorkload.readsOf(
                    key, values.stream().map(Commands::textOf).toList());
        }
        List<Cell> cells = key.cells();
        return IntStream.range(0, cells.size())
                .mapToObj(i -> new Step(cells.get(i), new Action.Read(tallyIn(values.get(i)))))
                .toList();
    }

    private static @Nullable Tally tallyIn(Reply reply) {
        if (reply instanceof Reply.Int(var isMember)) {
            return isMember == 1 ? Tally.MEMBER : null;
        } else if (reply instanceof Reply.Real(var score)) {
            return new Tally(new BigDecimal(score));
        }
        return reply instanceof Reply.Null ? null : new Tally(new BigDecimal(textOf(reply)));
    }

    private static String textOf(Reply reply) {
        return new String(((Reply.Bulk) reply).bytes(), StandardCharsets.UTF_8);
    }

    private SimCommand add(WorkloadKey key, Cell cell) {
        int digit = digits.merge(cell, 1, Integer::sum) - 1;
        if (digit >= Tally.DIGITS) {
            return exists(key);
        }
        var add = new Action.Add(digit, random.nextInt(5) < 2);
        BigDecimal amount = Tally.amountOf(add);
        // An integer is sometimes added by the command for fractions. It must add up with the other increments too.
        String suffix = add.isFractional() || random.nextInt(4) == 0 ? "FLOAT" : "";
        String line = key.kind() == KeyKind.TEXT
                ? "INCRBY" + suffix + " %s " + amount
                : key.kind() == KeyKind.HASH
                        ? "HINCRBY" + suffix + " %s " + cell.element() + " " + amount
                        : "ZINCRBY %s " + amount + " " + cell.element();
        Mutation plain = key.kind() == KeyKind.TEXT
                ? new CounterAdd(amount.longValue())
                : new AddToElement(key.type(), nameOf(cell), amount.longValue());
        String effect = (add.isFractional() ? "addFraction." : "addInteger.") + key.kind();
        return SimCommand.of(effect, key, line, List.of(new Step(cell, add)))
                .orPlain(add.isFractional() ? null : plain);
    }

    private static SimCommand exists(WorkloadKey key) {
        return SimCommand.of("read", key, "EXISTS %s", List.of());
    }

    private SimCommand put(WorkloadKey key, Cell cell) {
        int token = tokens.merge(cell, 1, Integer::sum);
        if (token >= Tally.TOKENS) {
            return exists(key);
        }
        long value = Tally.valueOf(token);
        boolean isCertain = random.nextInt(4) != 0;
        List<Step> steps = List.of(new Step(cell, new Action.Put(token, isCertain)));
        if (key.kind() == KeyKind.TEXT) {
            return isCertain
                    ? set(key, value, steps)
                    : SimCommand.of("set", key, "SET %s " + value + pick(List.of(" NX", " XX")), steps);
        }
        boolean isHash = key.kind() == KeyKind.HASH;
        String line = isHash
                ? (isCertain ? "HSET" : "HSETNX") + " %s " + cell.element() + " " + value
                : "ZADD %s " + (isCertain ? "" : "XX ") + value + " " + cell.element();
        Value stored = isHash ? Value.of(Long.toString(value)) : DumpReader.score((double) value);
        return SimCommand.of("put." + key.kind(), key, line, steps)
                .orPlain(isCertain ? putOf(key, cell, stored) : null);
    }

    private SimCommand set(WorkloadKey key, long value, List<Step> put) {
        Value stored = Value.of(Long.toString(value));
        if (!setsExpiries || random.nextBoolean()) {
            return SimCommand.of("set", key, "SET %s " + value, put).orPlain(Mutation.set(stored));
        }
        long at = expiryTime();
        return SimCommand.of(
                        "set", key, "SET %s " + value + " PXAT " + at, both(put, all(key, new Action.Expire(at, true))))
                .orPlain(new Mutation.Set(stored, at));
    }

    private static Mutation putOf(WorkloadKey key, Cell cell, @Nullable Value value) {
        return new PutElements(key.type(), List.of(new PutElements.Entry(nameOf(cell), value)));
    }

    private SimCommand remove(WorkloadKey key, Cell cell) {
        int kind = random.nextInt(6);
        if (key.kind() == KeyKind.TEXT || kind == 0) {
            return delete(key);
        } else if (key.kind() == KeyKind.HASH || kind < 3) {
            return removeElement(key, cell, key.kind() == KeyKind.HASH ? "HDEL" : "ZREM");
        }
        String line = kind == 3
                ? "ZREMRANGEBYSCORE %s -inf +inf"
                : pick(List.of("ZREMRANGEBYRANK %s 0 0", "ZREMRANGEBYSCORE %s 20000 +inf"));
        return SimCommand.of("removeRange", key, line, all(key, new Action.Remove(kind == 3)));
    }

    private static SimCommand removeElement(WorkloadKey key, Cell cell, String command) {
        List<Step> steps = List.of(new Step(cell, new Action.Remove(true)));
        return SimCommand.of("remove." + key.kind(), key, command + " %s " + cell.element(), steps)
                .orPlain(new RemoveElements(key.type(), List.of(nameOf(cell))));
    }

    static SimCommand delete(WorkloadKey key) {
        return SimCommand.of("delete", key, "DEL %s", all(key, new Action.Remove(true)))
                .orPlain(new Mutation.Delete());
    }

    private static SimCommand putMember(WorkloadKey key, Cell cell) {
        return SimCommand.of(
                        "put.SET", key, "SADD %s " + cell.element(), List.of(new Step(cell, new Action.Put(0, true))))
                .orPlain(putOf(key, cell, null));
    }

    private SimCommand removeMembers(WorkloadKey key, Cell cell) {
        return switch (random.nextInt(6)) {
            case 0 -> delete(key);
            case 1 -> SimCommand.of("pop", key, "SPOP %s", all(key, new Action.Remove(false)));
            case 2, 3 -> store(key);
            default -> removeElement(key, cell, "SREM");
        };
    }

    /// Replaces a set by its combination with a set, which may be the same.
    private SimCommand store(WorkloadKey key) {
        WorkloadKey source =
                pick(keys.stream().filter(other -> other.kind() == KeyKind.SET).toList());
        String line = pick(List.of("SUNIONSTORE %s %s ", "SINTERSTORE %s %s ", "SUNIONSTORE %s ")) + source.name();
        List<Step> steps = both(all(key, new Action.Remove(true)), all(key, new Action.Put(0, false)));
        return SimCommand.of("store", key, line, steps).reading(source);
    }

    private static SimCommand addToHyperLogLog(WorkloadKey key, Cell cell) {
        String element = String.valueOf(cell.element());
        return SimCommand.of(
                        "addToHyperLogLog",
                        key,
                        "PFADD %s " + element,
                        List.of(new Step(cell, new Action.Put(0, true))))
                .orPlain(new HyperLogLogAdd(WorkloadKey.hyperLogLogOf(element)));
    }

    private SimCommand expire(WorkloadKey key) {
        long at = random.nextInt(3) == 0 ? Lifetime.ENDLESS : expiryTime();
        String line = at == Lifetime.ENDLESS ? "PERSIST %s" : "PEXPIREAT %s " + at;
        return SimCommand.of("expire", key, line, all(key, new Action.Expire(at, key.kind() == KeyKind.TEXT)))
                .ifPositive()
                .orPlain(new Mutation.Expire(at));
    }

    private SimCommand expireField(WorkloadKey key, Cell cell) {
        long at = random.nextInt(3) == 0 ? Lifetime.ENDLESS : expiryTime();
        String line = (at == Lifetime.ENDLESS ? "HPERSIST %s" : "HPEXPIREAT %s " + at) + " FIELDS 1 " + cell.element();
        return SimCommand.of("expireField", key, line, List.of(new Step(cell, new Action.Expire(at, true))))
                .ifPositive();
    }

    private long expiryTime() {
        return world.wallMillis() + 1 + random.nextLong(random.nextBoolean() ? 100 : 1500);
    }

    private SimCommand lock(WorkloadKey key) {
        Cell cell = key.cell(null);
        if (random.nextInt(4) == 0) {
            List<Step> release = List.of(new Step(cell, new Action.Remove(true)));
            return SimCommand.of("delete", key, "DEL %s", release).ifPositive().orPlain(new Mutation.Delete());
        }
        List<Step> won = List.of(new Step(cell, new Action.Acquire()));
        return SimCommand.of("setIfMissing", key, "SET %s holder NX", List.of())
                .replying(reply -> reply instanceof Reply.Null ? List.of() : won);
    }

    private SimCommand queue(WorkloadKey key) {
        if (random.nextInt(5) < 2) {
            Cell job = key.cell("job" + ++jobs);
            return SimCommand.of("put.QUEUE", key, "ZADD %s " + jobs + " " + job.element(), List.of())
                    .orPlain(putOf(key, job, DumpReader.score((double) jobs)));
        }
        return SimCommand.of("pop", key, "ZPOPMIN %s", List.of())
                .replying(reply -> reply instanceof Reply.Array(var popped) && !popped.isEmpty()
                        ? List.of(new Step(key.cell(textOf(popped.getFirst())), new Action.Take()))
                        : List.of());
    }

    private SimCommand mixed(WorkloadKey key) {
        String line = pick(MIXED.stream()
                .filter(other -> setsExpiries || !other.contains("%t"))
                .toList());
        List<Mutation> plain =
                new ArrayList<>(List.of(Mutation.set(Value.of("1")), new Mutation.Delete(), new CounterAdd(1)));
        for (KeyKind kind : List.of(KeyKind.HASH, KeyKind.SET)) {
            plain.add(putOf(
                    new WorkloadKey(key.name(), kind), key.cell("x"), kind == KeyKind.SET ? null : Value.of("1")));
        }
        return SimCommand.of("mixed", key, line.replace("%t", Long.toString(expiryTime())), List.of())
                .orPlain(pick(plain));
    }

    private static Value nameOf(Cell cell) {
        return Value.of(String.valueOf(cell.element()));
    }

    static List<Step> all(WorkloadKey key, Action action) {
        return key.cells().stream().map(cell -> new Step(cell, action)).toList();
    }

    private static List<Step> both(List<Step> first, List<Step> second) {
        return Stream.concat(first.stream(), second.stream()).toList();
    }

    private <T> T pick(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
