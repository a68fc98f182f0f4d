package io.murmur.load.report;

import io.murmur.load.report.Curve.Step;
import java.util.List;

/// The section of the page that presents one curve.
///
/// @param says the text that explains what the curve shows and how to read it
record Chapter(Curve curve, String title, String says, boolean hasReads, List<Figure> figures) {

    /// All chapters, in the order of the page.
    static final List<Chapter> ALL = List.of(
            new Chapter(
                    Curve.CONNECTIONS, "Connections", """
                        Each connection has one request under way and sends the next when it is answered. Throughput \
                        should rise until the cores or the disk are busy and then stay; the CPU time of an operation \
                        should fall, since more of them share a sync and a frame.\
                        """, true, List.of(Figure.THROUGHPUT, Figure.P99, Figure.CPU)),
            new Chapter(
                    Curve.LOADS, "Latency over offered load", """
                        Writes come at a fixed rate, whatever the store does, from 10 to 100 % of the most it did \
                        above, on 200 connections; latency counts from the moment a write was due. The further right \
                        a line turns up, the more can be asked of the store before its clients wait.\
                        """, false, List.of(Figure.P50, Figure.P99, Figure.P999)),
            new Chapter(
                    Curve.FLOODS,
                    "Overload",
                    """
                    More writes are offered than the store ever did, many at a time on many connections, so that it \
                    really receives them. Goodput should stay a flat line, with refusals for the rest, and memory \
                    must not rise with the load. etcd takes one request at a time on each of 1,000 connections, and \
                    so is never sent much more than it does.\
                    """,
                    false,
                    List.of(Figure.GOODPUT, Figure.SENT, Figure.FAILED, Figure.MEMORY)),
            new Chapter(Curve.DEPTHS, "Pipelines", """
                So many requests are under way on each of the same connections. Throughput should rise with them, and \
                latency no faster than their number. etcd answers the streams of a connection in any order and is \
                left out.\
                """, true, List.of(Figure.THROUGHPUT, Figure.P99)),
            new Chapter(Curve.VALUES, "Size of values", """
                With small values operations limit the store, with large ones bytes do: the left drawing should be \
                flat at first, the right one at last. etcd's larger requests need several frames, which the generator \
                does not write.\
                """, true, List.of(Figure.THROUGHPUT, Figure.BYTES)),
            new Chapter(
                    Curve.CONNECTIONS,
                    "What a write costs beside CPU",
                    """
                    All nodes together, from their own counters, during the writes of the first chapter. Every line \
                    should fall: the more writes come at a time, the more of them share a sync and a frame. Redis \
                    counts no syncs, and only Murmur has frames.\
                    """,
                    false,
                    List.of(Figure.SYNCS, Figure.FRAMES, Figure.TRAFFIC)),
            new Chapter(
                    Curve.KEYS, "Number of keys", """
                        The same load on more and more keys, chosen at random. Lines should fall little: what is not \
                        in memory any more has to be read from the disk.\
                        """, true, List.of(Figure.THROUGHPUT, Figure.P99, Figure.MEMORY)));

    List<Integer> readPercents() {
        return hasReads ? List.of(Step.WRITES, Step.READS) : List.of(Step.WRITES);
    }
}
