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
    private enum Choice {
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
    private final EnumSet<Choice> choices = EnumSet.noneOf(Choice.class);

    private Position centre = new Position(0, 0);
    private Area area = new Area(false, 0, 0, LengthUnit.M);

    /// The sort order: 1 for nearest first, -1 for farthest first, and 0 if the client gave no order.
    private int direction;

    /// The maximum number of results, or 0 for no limit.
    private long count;

    private @Nullable Key target;
    private boolean storesDistance;

    private GeoSearch(Invocation call, int keyAt) {
        this.call = call;
        this.request = call.request();
        this.places = Ranking.of(call.keys(), call.key(keyAt));
    }

    static Reply aroundPosition(Invocation call, boolean mayStore) {
        GeoSearch search = new GeoSearch(call, 1);
        search.centre = Position.at(call.request(), 2);
        search.area = Area.circleAt(call.request(), 4);
        return search.inRadius(6, mayStore);
    }

    static Reply aroundMember(Invocation call, boolean mayStore) {
        GeoSearch search = new GeoSearch(call, 1);
        search.centreOnMember(2);
        if (search.places.size() > 0) {
            search.area = Area.circleAt(call.request(), 3);
        }
        return search.inRadius(5, mayStore);
    }

    static Reply byOptions(Invocation call, boolean stores) {
        GeoSearch search = new GeoSearch(call, stores ? 2 : 1);
        search.target = stores ? call.key(1) : null;
        for (int at = stores ? 3 : 2; at < call.request().size(); ) {
            at += search.parseSearchOption(at);
        }
        search.checkStoring("GEOSEARCHSTORE");
        search.requireOne(Choice.FROMMEMBER, " or ", Choice.FROMLONLAT);
        search.requireOne(Choice.BYRADIUS, " and ", Choice.BYBOX);
        return search.answer("geosearchstore");
    }

    private Reply inRadius(int optionsAt, boolean mayStore) {
        for (int at = optionsAt; at < request.size(); ) {
            if (mayStore && (call.hasOption(at, "STORE", 1) || call.hasOption(at, "STOREDIST", 1))) {
                storesDistance = request.is(at, "STOREDIST");
                target = call.key(at + 1);
                at += 2;
            } else {
                at += parseOption(at);
            }
        }
        checkStoring("STORE option in GEORADIUS");
        return answer("georadiusstore");
    }

    private void centreOnMember(int at) {
        Position found = Position.of(places, request.at(at));
        if (found != null) {
            centre = found;
        } else if (places.size() > 0) {
            throw new CommandError("could not decode requested zset member");
        }
    }

    /// Parses one option of `GEOSEARCH`, and returns the number of arguments that it consumed.
    private int parseSearchOption(int at) {
        if (target != null && request.is(at, "STOREDIST")) {
            storesDistance = true;
            return 1;
        } else if (chooses(at, Choice.FROMMEMBER, 1, Choice.FROMLONLAT)) {
            centreOnMember(at + 1);
            return 2;
        } else if (chooses(at, Choice.FROMLONLAT, 2, Choice.FROMMEMBER)) {
            centre = Position.at(request, at + 1);
            return 3;
        } else if (chooses(at, Choice.BYRADIUS, 2, Choice.BYBOX)) {
            area = Area.circleAt(request, at + 1);
            return 3;
        } else if (chooses(at, Choice.BYBOX, 3, Choice.BYRADIUS)) {
            area = Area.boxAt(request, at + 1);
            return 4;
        }
        return parseOption(at);
    }

    /// Returns whether the argument at this index is the option `choice` and is allowed. If so, records the option.
    private boolean chooses(int at, Choice choice, int arguments, Choice excluded) {
        boolean chooses = call.hasOption(at, choice.name(), arguments) && !choices.contains(excluded);
        if (chooses) {
            choices.add(choice);
        }
        return chooses;
    }

    private int parseOption(int at) {
        if (call.hasOption(at, "COUNT", 1)) {
            count = request.number(at + 1);
            if (count <= 0) {
                throw new CommandError("COUNT must be > 0");
            }
            return 2;
        } else if (request.is(at, "ASC") || request.is(at, "DESC")) {
            direction = request.is(at, "ASC") ? 1 : -1;
        } else {
            flags.add(Arrays.stream(Flag.values())
                    .filter(flag -> request.is(at, flag.name()))
                    .findFirst()
                    .orElseThrow(Invocation::syntaxError));
        }
        return 1;
    }

    private void checkStoring(String subject) {
        if (target != null && !EnumSet.of(Flag.ANY).containsAll(flags)) {
            throw new CommandError(subject + " is not compatible with WITHDIST, WITHHASH and WITHCOORD options");
        }
    }

    private void requireOne(Choice one, String conjunction, Choice other) {
        if (!choices.contains(one) && !choices.contains(other)) {
            throw new CommandError(
                    "exactly one of " + one + conjunction + other + " can be specified for " + request.text(0));
        }
    }

    private Reply answer(String event) {
        if (flags.contains(Flag.ANY) && count == 0) {
            throw new CommandError("the ANY argument requires COUNT argument");
        }
        List<Hit> hits = find();
        return target == null
                ? new Reply.Array(hits.stream().map(this::toReply).toList())
                : Ranking.store(
                        call.keys(), target, hits.stream().map(this::stored).toList(), event);
    }

    /// Finds the matching places. With `COUNT`, only that number of places is kept in memory, even if the area
    /// contains more.
    private List<Hit> find() {
        // COUNT without ANY implies nearest first. With a sign of 0, all distances compare as equal, and the score
        // decides.
        int sign = direction == 0 && count > 0 && !flags.contains(Flag.ANY) ? 1 : direction;
        TreeSet<Hit> best = new TreeSet<>(
                Comparator.<Hit>comparingDouble(hit -> sign * hit.meters()).thenComparing(Hit::place, Scored.ORDER));
        for (Ranks cell : area.candidates(centre, places)) {
            places.elements()
                    .visit(cell.from(), cell.to(), false, (_, element) -> offer(Ranking.scored(element), best));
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
            call.keys().gather(place.member().length());
            best.add(new Hit(place, centre.metersTo(position)));
        }
        if (count > 0 && best.size() > count) {
            call.keys().release(best.removeLast().place().member().length());
        }
        return true;
    }

    private Scored stored(Hit hit) {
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
        fields.forEach(field -> call.keys().gather(Replies.weightOf(field)));
        fields.addFirst(Reply.bulk(hit.place().member().bytes()));
        return fields.size() == 1 ? fields.getFirst() : new Reply.Array(fields);
    }
}
