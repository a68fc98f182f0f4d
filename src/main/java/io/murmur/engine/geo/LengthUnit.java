package io.murmur.engine.geo;

import io.murmur.resp.CommandError;
import io.murmur.resp.Reply;
import io.murmur.resp.Request;

/// The units of distance in geo commands and their replies.
enum LengthUnit {
    M(1),
    KM(1_000),
    FT(0.3048),
    MI(1_609.34);

    private static final int DECIMALS = 4;

    final double meters;

    LengthUnit(double meters) {
        this.meters = meters;
    }

    static LengthUnit parse(Request request, int index) {
        for (LengthUnit unit : values()) {
            if (request.is(index, unit.name())) {
                return unit;
            }
        }
        throw new CommandError("unsupported unit provided. please use M, KM, FT, MI");
    }

    Reply toReply(double distanceMeters) {
        return Reply.bulk(Position.round(distanceMeters / meters, DECIMALS).toPlainString());
    }
}
