package io.murmur.client.data;

/// An end of a list.
public enum ListEnd {
    /// The end with the first element.
    LEFT,

    /// The end with the last element.
    RIGHT
}
