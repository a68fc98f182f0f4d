package io.murmur.cluster.bootstrap.heartbeat;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.cluster.bootstrap.message.Introduction;

/// What one node remembers of the data directory of another: a witness of how far it had come. A data directory that
/// was put back whole cannot tell by itself; those it talked to can.
///
/// @param incarnation of the data directory
/// @param boot of the process that had come furthest
/// @param synced how far it had come, as in [OwnProgress]
public record PeerProgress(long incarnation, long boot, long synced) {

    /// Nothing is remembered.
    public static final PeerProgress NOTHING = new PeerProgress(0, Contact.NOBODY, 0);

    /// Whether `process` runs on a data directory that lacks what another process on it had synced: it was put back to
    /// an older state, before this start or an earlier one, or `process` is an earlier one whose words come late. A
    /// process that is told so of itself knows that the latter is not the case.
    public boolean contradicts(Introduction process, OwnProgress report) {
        return incarnation == process.incarnation()
                && boot != process.boot()
                && report.starts().lack(boot, synced);
    }

    /// What is remembered after `process` has spoken; not to be asked if this contradicts it.
    public PeerProgress after(Introduction process, OwnProgress report) {
        boolean same = incarnation == process.incarnation() && boot == process.boot();
        return same && synced >= report.synced()
                ? this
                : new PeerProgress(process.incarnation(), process.boot(), report.synced());
    }

    public void writeTo(BytesWriter out) {
        out.i64(incarnation).i64(boot).varint(synced);
    }

    /// Reads what [#writeTo] wrote.
    ///
    /// @throws io.murmur.bytes.MalformedBytes when the bytes end too early
    public static PeerProgress readFrom(BytesReader in) {
        return new PeerProgress(in.i64(), in.i64(), in.varint());
    }
}
