package io.murmur.engine.geo;

import io.murmur.engine.collection.CollectionReplies;
import io.murmur.engine.keyspace.Command;
import io.murmur.engine.keyspace.Invocation;
import io.murmur.engine.sortedset.AddCommand;
import io.murmur.engine.sortedset.Ranking;
import io.murmur.machine.Value;
import io.murmur.resp.NameTable;
import io.murmur.resp.Replies;
import io.murmur.resp.Reply;
import io.murmur.resp.Request;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/// Registers the geo commands, and implements `GEOADD`, `GEOPOS`, `GEOHASH` and `GEODIST`. [GeoSearch] implements the
/// searches.
public final class GeoCommands {
    private GeoCommands() {}

    public static void addTo(NameTable<Command> commands) {
        commands.put("GEOADD", GeoCommands::add);
        commands.put("GEOPOS", call -> show(call, position -> position.toReply(call), Replies.NULL_ARRAY));
        commands.put("GEOHASH", call -> show(call, position -> Reply.bulk(position.geohash()), Replies.NULL));
        commands.put("GEODIST", GeoCommands::distance);
        commands.put("GEORADIUS", call -> GeoSearch.aroundPosition(call, true));
        commands.put("GEORADIUS_RO", call -> GeoSearch.aroundPosition(call, false));
        commands.put("GEORADIUSBYMEMBER", call -> GeoSearch.aroundMember(call, true));
        commands.put("GEORADIUSBYMEMBER_RO", call -> GeoSearch.aroundMember(call, false));
        commands.put("GEOSEARCH", call -> GeoSearch.byOptions(call, false));
        commands.put("GEOSEARCHSTORE", call -> GeoSearch.byOptions(call, true));
    }

    /// Executes `GEOADD key [NX | XX] [CH] longitude latitude member...` by translating it to `ZADD`.
    private static Reply add(Invocation call) {
        Request request = call.request();
        List<byte[]> words = new ArrayList<>(List.of(request.at(0), request.at(1)));
        boolean onlyAdds = false;
        boolean onlyMoves = false;
        int at = 2;
        for (; at < request.size() && (request.is(at, "NX") || request.is(at, "XX") || request.is(at, "CH")); at++) {
            onlyAdds |= request.is(at, "NX");
            onlyMoves |= request.is(at, "XX");
            words.add(request.at(at));
        }
        if ((request.size() - at) % 3 != 0 || (onlyAdds && onlyMoves)) {
            throw Invocation.syntaxError();
        }
        for (; at < request.size(); at += 3) {
            words.add(Value.of(Long.toString(Position.at(request, at).score())).bytes());
            words.add(request.at(at + 2));
        }
        Request scored = Request.ofBytes(words.toArray(byte[][]::new));
        return AddCommand.run(new Invocation(scored, call.keys(), call.client(), call.valueBytesMax()), false);
    }

    private static Reply show(Invocation call, Function<Position, Reply> toReply, Reply missing) {
        Ranking places = Ranking.of(call.keys(), call.key(1));
        return CollectionReplies.forEach(call, member -> {
            Position position = Position.of(places, member);
            return position == null ? missing : toReply.apply(position);
        });
    }

    private static Reply distance(Invocation call) {
        Request request = call.request();
        if (request.size() > 5) {
            throw Invocation.syntaxError();
        }
        LengthUnit unit = request.size() == 5 ? LengthUnit.at(request, 4) : LengthUnit.M;
        Ranking places = Ranking.of(call.keys(), call.key(1));
        Position from = Position.of(places, request.at(2));
        Position to = Position.of(places, request.at(3));
        return from == null || to == null ? Replies.NULL : unit.toReply(from.metersTo(to));
    }
}
