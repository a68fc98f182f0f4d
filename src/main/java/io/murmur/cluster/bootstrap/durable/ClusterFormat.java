package io.murmur.cluster.bootstrap.durable;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.bytes.MalformedBytes;
import io.murmur.cluster.bootstrap.durable.FormedCluster.Member;
import io.murmur.cluster.bootstrap.durable.FormedCluster.State;
import io.murmur.cluster.namespace.KeyMove;
import io.murmur.cluster.namespace.Switches;
import io.murmur.cluster.ring.ClusterId;
import io.murmur.cluster.ring.PartitionMap;
import io.murmur.cluster.ring.Sites;
import io.murmur.machine.InvariantViolation;
import io.murmur.machine.NodeId;
import io.murmur.machine.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Function;

/// Encodes and decodes a [FormedCluster] (`src/main/java/io/murmur/cluster/FORMATS.md`, "Epochs"). The fields of the
/// first epoch come first, in a form that every version can read. Later epochs append more fields.

public final class ClusterFormat {

    private static final int LIST_SIZE_MAX = 1 << 16;
    /// The states of a member. A state is stored as its index in this list, so the order must not change.
    private static final List<State> STATES = List.of(State.WAITING, State.ACTIVE, State.LEAVING);

    private static final List<KeyMove.Phase> MOVE_PHASES = List.of(KeyMove.Phase.values());
    private static final List<RepairRecord.Kind> REPAIR_KINDS = List.of(RepairRecord.Kind.values());

    // The flags that follow the draft. A version rejects an epoch with a flag that it does not know.
    private static final int HAS_PLAN = 1;
    private static final int HAS_PLACEMENT = 2;
    private static final int HAS_FUNCTIONS = 4;
    private static final int HAS_REPAIRS = 8;
    private static final int HAS_LINKS = 16;
    private static final int HAS_ORIGIN = 32;
    private static final int HAS_TOKEN_FLOOR = 64;
    private static final int HAS_KEY_MOVE = 128;
    private static final int HAS_SWITCHES = 256;

    private ClusterFormat() {}

    static void write(FormedCluster formed, BytesWriter out) {
        formed.cluster().writeTo(out);
        formed.terms().writeTo(out);
        writeAll(formed.members(), ClusterFormat::writeIdentity, out);
        out.bytes(formed.partitionMap().encode()).varint(formed.epoch());
        if (formed.epoch() == 1) {
            return;
        }
        formed.members().forEach(member -> writeAttributes(member, out));
        write(formed.rules(), out);
        writeNodes(formed.stewards().nodes(), out);
        out.i64(formed.stewards().mark()).varint(formed.stewards().recovery());
        writeAll(formed.lost(), ClusterFormat::write, out);
        Planning planning = formed.planning();
        Planning.Plan plan = planning.plan();
        boolean hasPlacement = formed.placement().changes() > 0;
        boolean hasFunctions = formed.functions().changes() > 0;
        boolean hasLinks = !formed.links().equals(Links.NONE);
        boolean hasOrigin = !formed.links().origin().equals(Links.Origin.NONE);
        boolean hasRepairs = !planning.repairs().equals(RepairRecord.NONE);
        writeAll(planning.draft(), ClusterFormat::write, out);
        out.varint((plan == null ? 0 : HAS_PLAN)
                | (formed.keyMove() == null ? 0 : HAS_KEY_MOVE)
                | (planning.switches().count() > 0 ? HAS_SWITCHES : 0)
                | (hasPlacement ? HAS_PLACEMENT : 0)
                | (hasFunctions ? HAS_FUNCTIONS : 0)
                | (hasRepairs ? HAS_REPAIRS : 0)
                | (hasLinks ? HAS_LINKS : 0)
                | (hasOrigin ? HAS_ORIGIN : 0)
                | (planning.tokenFloor() > 0 ? HAS_TOKEN_FLOOR : 0));
        if (plan != null) {
            write(plan, out);
        }
        Texts.write(out, planning.outcome());
        if (hasRepairs) {
            write(planning.repairs(), out);
        }
        if (planning.tokenFloor() > 0) {
            out.varint(planning.tokenFloor());
        }
        if (planning.switches().count() > 0) {
            writeSwitches(planning.switches(), out);
        }
        if (hasPlacement) {
            formed.placement().sites().writeTo(out);
            out.varint(formed.placement().changes());
        }
        if (hasFunctions) {
            out.bytes(formed.functions().content().bytes())
                    .varint(formed.functions().changes());
        }
        if (hasLinks) {
            formed.links().writeTo(out);
        }
        if (hasOrigin) {
            formed.links().origin().writeTo(out);
        }
    }

    static FormedCluster read(BytesReader in) {
        ClusterId cluster = ClusterId.readFrom(in);
        ClusterTerms terms = ClusterTerms.readFrom(in);
        List<Member> identities = readAll(in, ClusterFormat::readIdentity);
        PartitionMap map = PartitionMap.decode(in.bytes());
        if (in.varint() != map.epoch()) {
            throw new MalformedBytes("a cluster and its partition map are of different epochs");
        }
        try {
            if (map.epoch() == 1) {
                return new FormedCluster(cluster, terms, identities, map);
            }
            List<Member> members = new ArrayList<>();
            identities.forEach(member -> members.add(readAttributes(member, in)));
            // Java evaluates arguments from left to right, which is the order of the stored fields.
            FormedCluster.Rules rules = readRules(in);
            var stewards = new FormedCluster.Stewards(readNodes(in), in.i64(), in.varint());
            List<FormedCluster.Lost> lost =
                    readAll(in, _ -> new FormedCluster.Lost(readAttributes(readIdentity(in), in), Texts.read(in)));
            List<Planning.Change> draft = readAll(in, ClusterFormat::readChange);
            int flags = in.count(HAS_PLAN
                    | HAS_PLACEMENT
                    | HAS_FUNCTIONS
                    | HAS_REPAIRS
                    | HAS_LINKS
                    | HAS_ORIGIN
                    | HAS_TOKEN_FLOOR
                    | HAS_KEY_MOVE
                    | HAS_SWITCHES);
            return new FormedCluster(
                    cluster,
                    terms,
                    members,
                    map,
                    rules,
                    stewards,
                    lost,
                    new Planning(
                            draft,
                            (flags & HAS_PLAN) == 0 ? null : readPlan(flags, in),
                            Texts.read(in),
                            (flags & HAS_REPAIRS) == 0 ? RepairRecord.NONE : readRepairs(in),
                            (flags & HAS_TOKEN_FLOOR) == 0 ? 0 : in.varint(),
                            (flags & HAS_SWITCHES) == 0 ? Switches.NONE : readSwitches(in)),
                    (flags & HAS_PLACEMENT) == 0 ? LeaderPlacement.NONE : readPlacement(in, map.epoch()),
                    (flags & HAS_FUNCTIONS) == 0 ? StoredFunctions.NONE : readFunctions(in, map.epoch()),
                    readLinks(flags, in));
        } catch (InvariantViolation violation) {
            throw new MalformedBytes(String.valueOf(violation.getMessage()));
        }
    }

    private static Links readLinks(int flags, BytesReader in) {
        Links links = (flags & HAS_LINKS) == 0 ? Links.NONE : Links.readFrom(in);
        return (flags & HAS_ORIGIN) == 0 ? links : links.withOrigin(Links.Origin.readFrom(in));
    }

    private static void writeIdentity(Member member, BytesWriter out) {
        Texts.write(out, member.name());
        out.i64(member.node().bits());
    }

    private static Member readIdentity(BytesReader in) {
        return new Member(Texts.read(in), new NodeId(in.i64()));
    }

    /// Writes the fields of a member that the first epoch does not have.
    private static void writeAttributes(Member member, BytesWriter out) {
        Texts.write(out, member.address());
        Texts.write(out.u8(member.isAddressFixed() ? 1 : 0), member.zone());
        out.varint(member.weight()).u8(STATES.indexOf(member.state()));
    }

    private static Member readAttributes(Member identity, BytesReader in) {
        // `count(max)` reads a number from 0 to `max`, so `count(1)` reads a flag.
        return identity.at(Texts.read(in), in.count(1) == 1)
                .withPlacement(Texts.read(in), in.count(Integer.MAX_VALUE))
                .withState(STATES.get(in.count(STATES.size() - 1)));
    }

    private static void write(FormedCluster.Lost lost, BytesWriter out) {
        writeIdentity(lost.member(), out);
        writeAttributes(lost.member(), out);
        Texts.write(out, lost.replacement());
    }

    private static void write(FormedCluster.Rules rules, BytesWriter out) {
        Texts.write(out.varint(rules.replicas()), rules.settings());
    }

    private static FormedCluster.Rules readRules(BytesReader in) {
        return new FormedCluster.Rules(in.count(ClusterTerms.NODES_MAX), Texts.read(in));
    }

    private static LeaderPlacement readPlacement(BytesReader in, long epoch) {
        LeaderPlacement placement = new LeaderPlacement(Sites.readFrom(in), in.varint());
        if (placement.changes() < 1 || placement.changes() >= epoch) {
            throw new MalformedBytes("the placement of leaders has an impossible number of changes");
        }
        return placement;
    }

    private static StoredFunctions readFunctions(BytesReader in, long epoch) {
        StoredFunctions functions = new StoredFunctions(Value.ofOwned(in.bytes()), in.varint());
        if (functions.changes() < 1 || functions.changes() >= epoch) {
            throw new MalformedBytes("the functions have an impossible number of changes");
        }
        return functions;
    }

    private static void write(RepairRecord repairs, BytesWriter out) {
        writeNodes(repairs.removed(), out.u8(repairs.isPaused() ? 1 : 0).u8(repairs.isRunning() ? 1 : 0));
        RepairRecord.Repair last = repairs.last();
        out.varint(repairs.count());
        if (last != null) {
            Texts.write(out.u8(REPAIR_KINDS.indexOf(last.kind())), last.name());
            out.i64(last.wallMillis());
        }
    }

    private static RepairRecord readRepairs(BytesReader in) {
        boolean isPaused = in.count(1) == 1;
        boolean isRunning = in.count(1) == 1;
        List<NodeId> removed = readNodes(in);
        long count = in.varint();
        RepairRecord.Repair last = count == 0
                ? null
                : new RepairRecord.Repair(
                        REPAIR_KINDS.get(in.count(REPAIR_KINDS.size() - 1)), Texts.read(in), in.i64());
        return new RepairRecord(isPaused, isRunning, removed, count, last);
    }

    private static void write(Planning.Plan plan, BytesWriter out) {
        writeAll(plan.changes(), ClusterFormat::write, out);
        write(plan.rules(), out.bytes(plan.target().encode()));
        writeNodes(plan.awaited(), out);
        out.varint(plan.moves()).i64(plan.begunMillis()).u8(plan.isPaused() ? 1 : 0);
        KeyMove move = plan.keyMove();
        if (move != null) {
            Texts.write(out, move.namespace());
            out.u8(move.hasLeaderlessSide() ? 1 : 0).u8(MOVE_PHASES.indexOf(move.phase()));
            out.varint(move.run()).varint(move.sinceEpoch());
        }
    }

    private static Planning.Plan readPlan(int flags, BytesReader in) {
        return new Planning.Plan(
                readAll(in, ClusterFormat::readChange),
                PartitionMap.decode(in.bytes()),
                readRules(in),
                readNodes(in),
                in.count(Integer.MAX_VALUE),
                in.i64(),
                in.count(1) == 1,
                (flags & HAS_KEY_MOVE) == 0 ? null : readKeyMove(in));
    }

    private static KeyMove readKeyMove(BytesReader in) {
        return new KeyMove(
                Texts.read(in),
                in.count(1) == 1,
                MOVE_PHASES.get(in.count(MOVE_PHASES.size() - 1)),
                in.varint(),
                in.varint());
    }

    private static void write(Planning.Change change, BytesWriter out) {
        Texts.write(out, change.kind().lowercaseName());
        Texts.write(out, change.name());
        Texts.write(out, change.value());
        FormedCluster.Rules rules = change.rules();
        out.u8(rules == null ? 0 : 1);
        if (rules != null) {
            write(rules, out);
        }
    }

    private static Planning.Change readChange(BytesReader in) {
        Planning.Kind kind = Planning.Kind.fromLowercaseName(Texts.read(in));
        if (kind == null) {
            throw new MalformedBytes("a plan has a change that is not known to this version");
        }
        return new Planning.Change(kind, Texts.read(in), Texts.read(in), in.count(1) == 0 ? null : readRules(in));
    }

    public static void writeNodes(List<NodeId> nodes, BytesWriter out) {
        writeAll(nodes, (node, _) -> out.i64(node.bits()), out);
    }

    public static List<NodeId> readNodes(BytesReader in) {
        return readAll(in, _ -> new NodeId(in.i64()));
    }

    public static <T> void writeAll(List<T> elements, BiConsumer<T, BytesWriter> writer, BytesWriter out) {
        out.varint(elements.size());
        elements.forEach(element -> writer.accept(element, out));
    }

    public static <T> List<T> readAll(BytesReader in, Function<BytesReader, T> reader) {
        List<T> elements = new ArrayList<>();
        for (int remaining = in.count(LIST_SIZE_MAX); remaining > 0; remaining--) {
            elements.add(reader.apply(in));
        }
        return elements;
    }

    private static void writeSwitches(Switches switches, BytesWriter out) {
        out.varint(switches.count()).varint(switches.lastMillis().size());
        switches.lastMillis().forEach((namespace, millis) -> {
            Texts.write(out, namespace);
            out.i64(millis);
        });
    }

    private static Switches readSwitches(BytesReader in) {
        long count = in.varint();
        SortedMap<String, Long> lastMillis = new TreeMap<>();
        for (int left = in.count(in.remaining()); left > 0; left--) {
            lastMillis.put(Texts.read(in), in.i64());
        }
        return new Switches(count, lastMillis);
    }
}
