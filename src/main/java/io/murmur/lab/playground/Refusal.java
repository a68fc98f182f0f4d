package io.murmur.lab.playground;

/// An action of the playground is not possible. The message says why.
final class Refusal extends Exception {

    private static final long serialVersionUID = 1;

    Refusal(String sentence) {
        super(sentence);
    }
}
