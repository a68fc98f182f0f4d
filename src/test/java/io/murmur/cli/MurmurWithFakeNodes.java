package io.murmur.cli;

/// The `murmur` program with fake nodes in place of real ones.
public final class MurmurWithFakeNodes {

    private MurmurWithFakeNodes() {}

    public static void main(String[] arguments) {
        System.exit(new Main(FakeNode::start, System.getenv())
                .commandLine(MurmurWithFakeNodes.class)
                .execute(arguments));
    }
}
