package io.murmur.load.report;

import io.murmur.load.report.Curve.Step;
import java.util.List;

/// The section of the page that presents one curve.
///
/// @param explanation the text that explains what the curve shows and how to read it
record Chapter(Curve curve, String title, String explanation, boolean hasReads, List<Figure> figures) {

    /// All chapters, in the order of the page.
    static final List<Chapter> ALL = List.of(
            new Chapter(
                    Curve.CONNECTIONS, "Connections", """
                        Each connection has one request in flight, and sends the next one after the reply. \
                        Throughput should rise until the cores or the disk are busy, and then stay level. The CPU \
                        time per operation should fall, because more operations share a sync and a frame.\
                        """, true, List.of(Figure.THROUGHPUT, Figure.P99, Figure.CPU)),
            new Chapter(
                    Curve.LOADS, "Latency over offered load", """
                        Writes arrive at a fixed rate on 200 connections, from 10 to 100 % of the store's peak. \
                        Latency is measured from the time a write was due. The further to the right a line turns up, \
                        the more load the store takes before its clients wait.\
                        """, false, List.of(Figure.P50, Figure.P99, Figure.P999)),
            new Chapter(
                    Curve.FLOODS,
                    "Overload",
                    """
                    Writes are offered at more than the store's peak rate. They are pipelined on many connections, \
                    so that the store really receives them. Goodput should stay level while the excess is rejected, \
                    and memory must not rise with the load. etcd gets one request at a time on each of 1,000 \
                    connections, so it never receives much more than it can serve.\
                    """,
                    false,
                    List.of(Figure.GOODPUT, Figure.SENT, Figure.FAILED, Figure.MEMORY)),
            new Chapter(Curve.DEPTHS, "Pipelines", """
                The number of connections is constant, and the number of requests in flight on each one varies. \
                Throughput should rise with that number, and latency should rise at most in proportion. etcd is \
                omitted, because it replies to the streams of a connection in any order.\
                """, true, List.of(Figure.THROUGHPUT, Figure.P99)),
            new Chapter(Curve.VALUES, "Size of values", """
                With small values, the number of operations limits the store. With large values, the number of bytes \
                does. The left chart should therefore start level, and the right chart should end level. etcd's \
                larger requests need several frames, which the generator does not support.\
                """, true, List.of(Figure.THROUGHPUT, Figure.BYTES)),
            new Chapter(
                    Curve.CONNECTIONS,
                    "What a write costs beside CPU",
                    """
                    These are the totals of all nodes' own counters, during the writes of the first section. Every \
                    line should fall, because more concurrent writes share a sync and a frame. Redis does not count \
                    syncs, and only Murmur has frames.\
                    """,
                    false,
                    List.of(Figure.SYNCS, Figure.FRAMES, Figure.TRAFFIC)),
            new Chapter(
                    Curve.KEYS, "Number of keys", """
                        The same load runs on a growing number of random keys. The lines should fall only a little, \
                        as data that does not fit into memory has to be read from disk.\
                        """, true, List.of(Figure.THROUGHPUT, Figure.P99, Figure.MEMORY)));

    List<Integer> readPercents() {
        return hasReads ? List.of(Step.WRITES, Step.READS) : List.of(Step.WRITES);
    }
}
