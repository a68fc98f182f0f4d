package io.murmur.cli;

/// The `murmur` program with fake nodes in place of real ones.
public final class PretendingMurmur {

    private PretendingMurmur() {}

    public static void main(String[] arguments) {
        System.exit(new Main(PretendedNode::start, System.getenv())
                .commandLine(PretendingMurmur.class)
                .execute(arguments));
    }
}
