package io.murmur.server.http;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.apache.pekko.http.javadsl.model.Query;

/// The query parameters of `/verify`.
///
/// @param partitions the partitions to verify
/// @param readRows whether each replica also reads all its rows
/// @param includeAgreed whether to also list the partitions whose replicas hold the same data
/// @param ticket identifies an unfinished comparison to continue; see [NodeView#verify]
/// @param silent the names of the nodes that did not answer for earlier partitions
record VerifyQuery(
        List<Integer> partitions, boolean readRows, boolean includeAgreed, long ticket, List<String> silent) {

    private static final Pattern RANGE = Pattern.compile("(\\d{1,5})(?:-(\\d{1,5}))?");

    VerifyQuery {
        partitions = List.copyOf(partitions);
        silent = List.copyOf(silent);
    }

    /// Parses the parameters.
    ///
    /// @param partitionCount the number of partitions in the cluster
    static VerifyQuery parse(Query query, int partitionCount) {
        return new VerifyQuery(
                range(query.getOrElse("partitions", "0-" + (partitionCount - 1)), partitionCount),
                parseFlag("read", query.getOrElse("read", "false")),
                parseFlag("all", query.getOrElse("all", "false")),
                ticket(query.getOrElse("ticket", "0")),
                query.getAll("silent"));
    }

    /// Parses one partition number, such as `7`, or an inclusive range, such as `0-15`.
    private static List<Integer> range(String text, int partitionCount) {
        Matcher range = RANGE.matcher(text);
        if (range.matches()) {
            int from = Integer.parseInt(range.group(1));
            int to = range.group(2) == null ? from : Integer.parseInt(range.group(2));
            if (from <= to && to < partitionCount) {
                return IntStream.rangeClosed(from, to).boxed().toList();
            }
        }
        throw new IllegalArgumentException(
                "The parameter partitions must be a partition, or a range such as 0-15, from 0" + " to "
                        + (partitionCount - 1) + ".");
    }

    static boolean parseFlag(String name, String text) {
        return switch (text) {
            case "true" -> true;
            case "false" -> false;
            default -> throw new IllegalArgumentException("The parameter " + name + " must be true or false.");
        };
    }

    private static long ticket(String text) {
        try {
            return Long.parseLong(text);
        } catch (NumberFormatException malformed) {
            throw new IllegalArgumentException("The parameter ticket must be a whole number of 64 bits.", malformed);
        }
    }
}
