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
        commands.put(
                "GEOPOS", call -> replyWithPositions(call, position -> position.toReply(call), Replies.NULL_ARRAY));
        commands.put(
                "GEOHASH", call -> replyWithPositions(call, position -> Reply.bulk(position.geohash()), Replies.NULL));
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
        List<byte[]> zaddArguments = new ArrayList<>(List.of(request.bytesAt(0), request.bytesAt(1)));
        boolean onlyAdds = false;
        boolean onlyUpdates = false;
        int index = 2;
        for (;
                index < request.size()
                        && (request.is(index, "NX") || request.is(index, "XX") || request.is(index, "CH"));
                index++) {
            onlyAdds |= request.is(index, "NX");
            onlyUpdates |= request.is(index, "XX");
            zaddArguments.add(request.bytesAt(index));
        }
        if ((request.size() - index) % 3 != 0 || (onlyAdds && onlyUpdates)) {
            throw Invocation.syntaxError();
        }
        for (; index < request.size(); index += 3) {
            zaddArguments.add(
                    Value.of(Long.toString(Position.parse(request, index).score()))
                            .bytes());
            zaddArguments.add(request.bytesAt(index + 2));
        }
        Request zaddRequest = Request.ofBytes(zaddArguments.toArray(byte[][]::new));
        return AddCommand.run(
                new Invocation(zaddRequest, call.workspace(), call.client(), call.valueBytesMax()), false);
    }

    private static Reply replyWithPositions(Invocation call, Function<Position, Reply> toReply, Reply replyIfMissing) {
        Ranking places = Ranking.of(call.workspace(), call.key(1));
        return CollectionReplies.replyPerArgument(call, member -> {
            Position position = Position.of(places, member);
            return position == null ? replyIfMissing : toReply.apply(position);
        });
    }

    private static Reply distance(Invocation call) {
        Request request = call.request();
        if (request.size() > 5) {
            throw Invocation.syntaxError();
        }
        LengthUnit unit = request.size() == 5 ? LengthUnit.parse(request, 4) : LengthUnit.M;
        Ranking places = Ranking.of(call.workspace(), call.key(1));
        Position from = Position.of(places, request.bytesAt(2));
        Position to = Position.of(places, request.bytesAt(3));
        return from == null || to == null ? Replies.NULL : unit.toReply(from.metersTo(to));
    }
}
