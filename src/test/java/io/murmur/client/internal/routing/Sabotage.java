package io.murmur.client.internal.routing;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/// Ways in which a [ModelTransport] or a [ModelPipeline] deliberately breaks a rule of the client, to show that the
/// checks detect it.
enum Sabotage {
    NONE(""),
    STRIP_ID("took effect twice"),
    SHARE_ONE_ID("failed although a majority was reachable"),
    FREEZE_NUMBER("failed although a majority was reachable"),
    NEW_ID_PER_WRITE("ids for"),
    ALWAYS_FIRST("took effect twice"),
    EXEC_FOR_DISCARD("ran without its watches"),
    CLAIM_UNSENT("took effect although it was not executed"),
    INVENT_REPLY("has a reply that is not that of its execution"),
    SEND_TWICE("two attempts in flight"),
    NEVER_CLOSE("failed although a majority was reachable"),
    DROP_TOKEN("older than its session"),
    HIDE_DISTANCE("takes a slow way"),
    SKIP_SEQUENCER("has overtaken"),
    FORGET_UNKNOWN("has overtaken"),
    SPLIT_UNKNOWN_BATCH("took effect twice"),
    RENUMBER_BATCH("took effect twice"),
    SKIP_TICKS("has not ended by its deadline");

    /// A part of the violation message that this sabotage must cause.
    final String violation;

    Sabotage(String violation) {
        this.violation = violation;
    }

    List<String> change(List<String> command) {
        List<String> words = new ArrayList<>(command);
        boolean isSequenced = words.contains("SEQ");
        if (this == STRIP_ID && isSequenced) {
            words.subList(0, 4).clear();
        } else if (this == SHARE_ONE_ID && isSequenced) {
            words.set(1, "shared");
        } else if (this == FREEZE_NUMBER && isSequenced) {
            words.set(3, "1");
        } else if (this == NEW_ID_PER_WRITE && isSequenced) {
            words.set(1, words.get(1) + "/" + words.get(3));
        } else if (this == ALWAYS_FIRST && words.contains("ID")) {
            words.add("FIRST");
        } else if (this == DROP_TOKEN && words.contains("LOCAL")) {
            words.subList(3, words.size()).clear();
        } else if (this == EXEC_FOR_DISCARD) {
            Collections.replaceAll(words, "DISCARD", "EXEC");
        }
        return words;
    }
}
