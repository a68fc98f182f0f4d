package io.murmur.server.redis.leaderless.execution;

import io.murmur.engine.text.SetOptions;
import io.murmur.resp.CommandError;
import io.murmur.resp.CommandFacts;
import io.murmur.resp.CommandState;
import io.murmur.resp.Request;
import io.murmur.server.redis.cluster.ClusterView;
import java.util.List;
import java.util.stream.IntStream;

/// Classifies a command by what happens to its meaning when replicas merge.
public enum CommandKind {
    /// Changes nothing.
    READ,
    /// Sets, deletes or expires whole keys, whatever they hold.
    OVERWRITE,
    /// Changes elements or numbers, or stores a result. Concurrent commands of this kind merge.
    MERGEABLE,
    /// Decides on a value that it has read. Two replicas can decide differently.
    DECISION;

    private static final List<String> EXPIRY_CONDITIONS = List.of("NX", "XX", "GT", "LT");
    private static final List<String> SCORE_OPTIONS = List.of("NX", "XX", "GT", "LT", "CH", "INCR");
    private static final List<String> FIELD_CONDITIONS = List.of("FNX", "FXX");
    private static final List<String> REMOVALS = List.of(
            "DEL",
            "UNLINK",
            "DELEX",
            "HDEL",
            "SREM",
            "ZREM",
            "ZREMRANGEBYSCORE",
            "ZREMRANGEBYRANK",
            "ZREMRANGEBYLEX",
            "LTRIM",
            "LREM");

    static CommandKind of(CommandFacts facts, Request request, int keyCount, ClusterView cluster) {
        if (isScript(facts) ? facts.flags().contains("readonly") : !writesKey(facts, request, keyCount)) {
            return READ;
        }
        return ofWrite(facts, request, cluster.hasConditionalScores());
    }

    /// Classifies a command that may write.
    ///
    /// @param hasConditionalScores see [ClusterView#hasConditionalScores]
    public static CommandKind ofWrite(CommandFacts facts, Request request, boolean hasConditionalScores) {
        return switch (facts.name()) {
            case "SET", "MSETEX" -> SetOptions.readsValue(request) ? DECISION : OVERWRITE;
            case "EXPIRE", "PEXPIRE", "EXPIREAT", "PEXPIREAT" ->
                hasAny(request, 3, request.size(), EXPIRY_CONDITIONS) ? DECISION : OVERWRITE;
            case "DELEX" -> request.size() > 2 ? DECISION : OVERWRITE;
            case "SETEX", "PSETEX", "MSET", "DEL", "UNLINK", "PERSIST" -> OVERWRITE;
            case "ZADD", "GEOADD" -> decidesOnScore(request, hasConditionalScores) ? DECISION : MERGEABLE;
            case "HEXPIRE", "HPEXPIRE", "HEXPIREAT", "HPEXPIREAT" ->
                hasBesideFields(request, 1, EXPIRY_CONDITIONS) ? DECISION : MERGEABLE;
            case "HSETEX" -> hasBesideFields(request, 2, FIELD_CONDITIONS) ? DECISION : MERGEABLE;
            default -> facts.state() == CommandState.CONDITIONAL ? DECISION : MERGEABLE;
        };
    }

    private static boolean writesKey(CommandFacts facts, Request request, int keyCount) {
        for (int index = 0; index < keyCount; index++) {
            if (facts.useOfKey(index, request).writes()) {
                return true;
            }
        }
        return false;
    }

    static boolean isScript(CommandFacts facts) {
        return facts.group().equals("scripting");
    }

    /// Returns whether a command removes keys or elements.
    static boolean isRemoval(CommandFacts facts) {
        return REMOVALS.contains(facts.name());
    }

    /// Returns whether a command replaces one key with what it computes from others.
    static boolean isStore(CommandFacts facts) {
        return facts.name().endsWith("STORE")
                || facts.name().startsWith("GEORADIUS")
                || facts.name().equals("BITOP")
                || facts.name().equals("SORT");
    }

    private static boolean hasAny(Request request, int from, int to, List<String> options) {
        return IntStream.range(from, to)
                .anyMatch(index -> options.stream().anyMatch(option -> request.is(index, option)));
    }

    /// The options of `ZADD` and `GEOADD` precede the first number. A score keeps its `GT` or `LT`, so those merge. An
    /// increment does not keep them.
    private static boolean decidesOnScore(Request request, boolean hasConditionalScores) {
        int end = 2;
        while (end < request.size() && hasAny(request, end, end + 1, SCORE_OPTIONS)) {
            end++;
        }
        boolean keepsComparison = hasConditionalScores && !hasAny(request, 2, end, List.of("INCR"));
        return hasAny(request, 2, end, keepsComparison ? List.of("NX", "XX") : EXPIRY_CONDITIONS);
    }

    /// Looks for options before and after `FIELDS count field...`, because a field may have an option's name.
    private static boolean hasBesideFields(Request request, int argumentsPerField, List<String> options) {
        int index = 2;
        while (index < request.size() - 1 && !request.is(index, "FIELDS")) {
            index++;
        }
        try {
            long count = index + 1 < request.size() ? Math.clamp(request.number(index + 1), 0, request.size()) : 0;
            return hasAny(request, 2, index, options)
                    || hasAny(request, index + 2 + (int) count * argumentsPerField, request.size(), options);
        } catch (CommandError _) {
            // The engine rejects the command.
            return false;
        }
    }
}
