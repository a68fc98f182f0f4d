package io.murmur.lab.playground;

/// Thrown when an action of the playground is not possible. The message tells the user why.
final class Refusal extends Exception {

    private static final long serialVersionUID = 1;

    Refusal(String message) {
        super(message);
    }
}
