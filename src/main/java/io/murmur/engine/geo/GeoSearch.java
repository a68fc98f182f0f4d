package io.murmur.engine.geo;

import io.murmur.engine.collection.Ranks;
import io.murmur.engine.keyspace.Invocation;
import io.murmur.engine.sortedset.Ranking;
import io.murmur.engine.sortedset.Scored;
import io.murmur.machine.Key;
import io.murmur.resp.CommandError;
import io.murmur.resp.Replies;
import io.murmur.resp.Reply;
import io.murmur.resp.Request;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/// Parses and executes one `GEOSEARCH` or `GEORADIUS` command, or a variant of them. Without `ASC`, `DESC` or
/// `COUNT`, the results are ordered by score.
final class GeoSearch {
    private enum Flag {
        WITHDIST,
        WITHHASH,
        WITHCOORD,
        ANY
    }

    /// The options that give the centre or the shape of the search. The client must give one of each.
    private enum AreaOption {
        FROMMEMBER,
        FROMLONLAT,
        BYRADIUS,
        BYBOX
    }

    private record Hit(Scored place, double meters) {}

    private final Invocation call;
    private final Request request;
    private final Ranking places;
    private final EnumSet<Flag> flags = EnumSet.noneOf(Flag.class);
    private final EnumSet<AreaOption> areaOptions = EnumSet.noneOf(AreaOption.class);

    private Position centre = new Position(0, 0);
    private Area area = new Area(false, 0, 0, LengthUnit.M);

    /// The sort order: 1 for nearest first, -1 for farthest first, and 0 if the client gave no order.
    private int direction;

    /// The maximum number of results, or 0 for no limit.
    private long count;

    private @Nullable Key destination;
    private boolean storesDistance;

    private GeoSearch(Invocation call, int keyIndex) {
        this.call = call;
        this.request = call.request();
        this.places = Ranking.of(call.workspace(), call.key(keyIndex));
    }

    static Reply aroundPosition(Invocation call, boolean mayStore) {
        GeoSearch search = new GeoSearch(call, 1);
        search.centre = Position.parse(call.request(), 2);
        search.area = Area.parseCircle(call.request(), 4);
        return search.runRadiusSearch(6, mayStore);
    }

    static Reply aroundMember(Invocation call, boolean mayStore) {
        GeoSearch search = new GeoSearch(call, 1);
        search.centreOnMember(2);
        if (search.places.size() > 0) {
            search.area = Area.parseCircle(call.request(), 3);
        }
        return search.runRadiusSearch(5, mayStore);
    }

    static Reply byOptions(Invocation call, boolean stores) {
        GeoSearch search = new GeoSearch(call, stores ? 2 : 1);
        search.destination = stores ? call.key(1) : null;
        for (int index = stores ? 3 : 2; index < call.request().size(); ) {
            index += search.parseSearchOption(index);
        }
        search.checkStoreOptions("GEOSEARCHSTORE");
        search.requireOne(AreaOption.FROMMEMBER, " or ", AreaOption.FROMLONLAT);
        search.requireOne(AreaOption.BYRADIUS, " and ", AreaOption.BYBOX);
        return search.execute("geosearchstore");
    }

    private Reply runRadiusSearch(int optionsIndex, boolean mayStore) {
        for (int index = optionsIndex; index < request.size(); ) {
            if (mayStore && (call.hasOption(index, "STORE", 1) || call.hasOption(index, "STOREDIST", 1))) {
                storesDistance = request.is(index, "STOREDIST");
                destination = call.key(index + 1);
                index += 2;
            } else {
                index += parseOption(index);
            }
        }
        checkStoreOptions("STORE option in GEORADIUS");
        return execute("georadiusstore");
    }

    private void centreOnMember(int index) {
        Position found = Position.of(places, request.bytesAt(index));
        if (found != null) {
            centre = found;
        } else if (places.size() > 0) {
            throw new CommandError("could not decode requested zset member");
        }
    }

    /// Parses one option of `GEOSEARCH`, and returns the number of arguments that it consumed.
    private int parseSearchOption(int index) {
        if (destination != null && request.is(index, "STOREDIST")) {
            storesDistance = true;
            return 1;
        } else if (acceptOption(index, AreaOption.FROMMEMBER, 1, AreaOption.FROMLONLAT)) {
            centreOnMember(index + 1);
            return 2;
        } else if (acceptOption(index, AreaOption.FROMLONLAT, 2, AreaOption.FROMMEMBER)) {
            centre = Position.parse(request, index + 1);
            return 3;
        } else if (acceptOption(index, AreaOption.BYRADIUS, 2, AreaOption.BYBOX)) {
            area = Area.parseCircle(request, index + 1);
            return 3;
        } else if (acceptOption(index, AreaOption.BYBOX, 3, AreaOption.BYRADIUS)) {
            area = Area.parseBox(request, index + 1);
            return 4;
        }
        return parseOption(index);
    }

    /// Returns whether the argument at this index is the option `option` and is allowed. If so, records the option.
    private boolean acceptOption(int index, AreaOption option, int arguments, AreaOption excluded) {
        boolean acceptOption = call.hasOption(index, option.name(), arguments) && !areaOptions.contains(excluded);
        if (acceptOption) {
            areaOptions.add(option);
        }
        return acceptOption;
    }

    private int parseOption(int index) {
        if (call.hasOption(index, "COUNT", 1)) {
            count = request.number(index + 1);
            if (count <= 0) {
                throw new CommandError("COUNT must be > 0");
            }
            return 2;
        } else if (request.is(index, "ASC") || request.is(index, "DESC")) {
            direction = request.is(index, "ASC") ? 1 : -1;
        } else {
            flags.add(Arrays.stream(Flag.values())
                    .filter(flag -> request.is(index, flag.name()))
                    .findFirst()
                    .orElseThrow(Invocation::syntaxError));
        }
        return 1;
    }

    private void checkStoreOptions(String subject) {
        if (destination != null && !EnumSet.of(Flag.ANY).containsAll(flags)) {
            throw new CommandError(subject + " is not compatible with WITHDIST, WITHHASH and WITHCOORD options");
        }
    }

    private void requireOne(AreaOption first, String conjunction, AreaOption second) {
        if (!areaOptions.contains(first) && !areaOptions.contains(second)) {
            throw new CommandError(
                    "exactly one of " + first + conjunction + second + " can be specified for " + request.text(0));
        }
    }

    private Reply execute(String event) {
        if (flags.contains(Flag.ANY) && count == 0) {
            throw new CommandError("the ANY argument requires COUNT argument");
        }
        List<Hit> hits = find();
        return destination == null
                ? new Reply.Array(hits.stream().map(this::toReply).toList())
                : Ranking.store(
                        call.workspace(),
                        destination,
                        hits.stream().map(this::toStoredMember).toList(),
                        event);
    }

    /// Finds the matching places. With `COUNT`, only that number of places is kept in memory, even if the area
    /// contains more.
    private List<Hit> find() {
        // COUNT without ANY implies nearest first. With a sign of 0, all distances compare as equal, and the score
        // decides.
        int sign = direction == 0 && count > 0 && !flags.contains(Flag.ANY) ? 1 : direction;
        TreeSet<Hit> best = new TreeSet<>(
                Comparator.<Hit>comparingDouble(hit -> sign * hit.meters()).thenComparing(Hit::place, Scored.ORDER));
        for (Ranks cell : area.candidateRanks(centre, places)) {
            places.elements()
                    .visit(cell.from(), cell.to(), false, (_, element) -> offer(Ranking.decode(element), best));
        }
        return List.copyOf(best);
    }

    /// Adds a place to `best` if it is in the area, and returns whether the search should continue.
    private boolean offer(Scored place, SortedSet<Hit> best) {
        if (flags.contains(Flag.ANY) && best.size() == count) {
            return false;
        }
        Position position = Position.ofScore(place.score());
        if (area.contains(centre, position)) {
            call.workspace().reserveMemory(place.member().length());
            best.add(new Hit(place, centre.metersTo(position)));
        }
        if (count > 0 && best.size() > count) {
            call.workspace().releaseMemory(best.removeLast().place().member().length());
        }
        return true;
    }

    private Scored toStoredMember(Hit hit) {
        return storesDistance ? new Scored(hit.place().member(), hit.meters() / area.unit().meters) : hit.place();
    }

    private Reply toReply(Hit hit) {
        List<Reply> fields = new ArrayList<>();
        if (flags.contains(Flag.WITHDIST)) {
            fields.add(area.unit().toReply(hit.meters()));
        }
        if (flags.contains(Flag.WITHHASH)) {
            fields.add(Reply.number((long) hit.place().score()));
        }
        if (flags.contains(Flag.WITHCOORD)) {
            fields.add(Position.ofScore(hit.place().score()).toReply(call));
        }
        fields.forEach(field -> call.workspace().reserveMemory(Replies.estimateBytes(field)));
        fields.addFirst(Reply.bulk(hit.place().member().bytes()));
        return fields.size() == 1 ? fields.getFirst() : new Reply.Array(fields);
    }
}
