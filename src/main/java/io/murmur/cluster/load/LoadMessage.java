package io.murmur.cluster.load;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.cluster.namespace.RefusedCommand;
import io.murmur.cluster.namespace.Remedy;
import io.murmur.machine.Message;
import java.util.ArrayList;
import java.util.List;

/// The messages of the [LoadExchange]. They are optional, so older releases skip them.
public sealed interface LoadMessage extends Message {

    /// Asks a node for its load.
    ///
    /// @param sentMillis the time on the sender's monotonic clock
    /// @param periodMillis the sender wants the intervals that ended within this time
    /// @param wantsSamples whether the receiver should sample its commands, and send the result
    record Request(long sentMillis, int periodMillis, boolean wantsSamples) implements LoadMessage {

        public void writeTo(BytesWriter out) {
            out.i64(sentMillis).varint(periodMillis).u8(wantsSamples ? 1 : 0);
        }

        public static Request readFrom(BytesReader in) {
            return new Request(in.i64(), in.count(Integer.MAX_VALUE), in.count(1) == 1);
        }
    }

    /// The reply to a [Request].
    ///
    /// @param requestMillis the `sentMillis` of the request
    record Reply(long requestMillis, NodeSummary summary, Samples samples, List<Series> history)
            implements LoadMessage {

        public Reply {
            history = List.copyOf(history);
        }

        public void writeTo(BytesWriter out) {
            summary.writeTo(out.i64(requestMillis));
            samples.writeTo(out);
            out.varint(history.size());
            history.forEach(series -> series.writeTo(out));
        }

        public static Reply readFrom(BytesReader in) {
            long requestMillis = in.i64();
            NodeSummary summary = NodeSummary.readFrom(in);
            Samples samples = Samples.readFrom(in);
            List<Series> history = new ArrayList<>();
            for (int left = in.count(in.remaining()); left > 0; left--) {
                history.add(Series.readFrom(in));
            }
            return new Reply(requestMillis, summary, samples, history);
        }
    }

    /// Accompanies a [Reply] if its sender has recently refused commands.
    ///
    /// @param requestMillis the `sentMillis` of the request
    record Refusals(long requestMillis, List<RefusedCommand> commands) implements LoadMessage {

        /// The remedies, in the order of their codes.
        private static final List<Remedy> REMEDIES = List.of(Remedy.CONDITIONS, Remedy.RAFT, Remedy.ONE_GROUP);

        public Refusals {
            commands = List.copyOf(commands);
        }

        public void writeTo(BytesWriter out) {
            out.i64(requestMillis).varint(commands.size());
            for (RefusedCommand refused : commands) {
                Names.write(refused.namespace(), out);
                Names.write(refused.command(), out);
                out.varint(REMEDIES.indexOf(refused.remedy()))
                        .varint(refused.times())
                        .varint(refused.ageMillis());
            }
        }

        public static Refusals readFrom(BytesReader in) {
            long requestMillis = in.i64();
            List<RefusedCommand> commands = new ArrayList<>();
            for (int left = in.count(in.remaining()); left > 0; left--) {
                commands.add(new RefusedCommand(
                        Names.read(in),
                        Names.read(in),
                        REMEDIES.get(in.count(REMEDIES.size() - 1)),
                        in.varint(),
                        in.varint()));
            }
            return new Refusals(requestMillis, commands);
        }
    }

    /// Accompanies a [Reply] if an operator has changed settings of its sender.
    ///
    /// @param requestMillis the `sentMillis` of the request
    record Tuning(long requestMillis, List<TunedSetting> settings) implements LoadMessage {

        public Tuning {
            settings = List.copyOf(settings);
        }

        public void writeTo(BytesWriter out) {
            out.i64(requestMillis).varint(settings.size());
            for (TunedSetting setting : settings) {
                Names.write(setting.name(), out);
                Names.write(setting.value(), out);
                Names.write(setting.configured(), out);
            }
        }

        public static Tuning readFrom(BytesReader in) {
            long requestMillis = in.i64();
            List<TunedSetting> settings = new ArrayList<>();
            for (int left = in.count(in.remaining()); left > 0; left--) {
                settings.add(new TunedSetting(Names.read(in), Names.read(in), Names.read(in)));
            }
            return new Tuning(requestMillis, settings);
        }
    }

    /// Accompanies a [Reply] if its sender knows of a continuous backup or of a rehearsal.
    record Restores(RestoreTimes times) implements LoadMessage {

        public void writeTo(BytesWriter out) {
            times.writeTo(out);
        }

        public static Restores readFrom(BytesReader in) {
            return new Restores(RestoreTimes.readFrom(in));
        }
    }

    /// The intervals of one node, oldest first.
    record Series(String node, List<Interval> intervals) {

        public Series {
            intervals = List.copyOf(intervals);
        }

        private void writeTo(BytesWriter out) {
            Names.write(node, out);
            out.varint(intervals.size());
            intervals.forEach(interval -> interval.writeTo(out));
        }

        private static Series readFrom(BytesReader in) {
            String node = Names.read(in);
            List<Interval> intervals = new ArrayList<>();
            for (int left = in.count(in.remaining()); left > 0; left--) {
                intervals.add(Interval.readFrom(in));
            }
            return new Series(node, intervals);
        }
    }
}
