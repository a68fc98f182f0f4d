package io.murmur.config;

/// Computes the edit distance between two words: the number of letters that must be inserted, deleted or replaced to
/// turn one into the other.
final class Levenshtein {

    private Levenshtein() {}

    static int distance(String left, String right) {
        // The Wagner-Fischer algorithm, with a single row of its table. After round i, row[j] is the distance between
        // the first i letters of `left` and the first j letters of `right`.
        int[] row = new int[right.length() + 1];
        for (int j = 0; j <= right.length(); j++) {
            row[j] = j;
        }
        for (int i = 1; i <= left.length(); i++) {
            int diagonal = row[0];
            row[0] = i;
            for (int j = 1; j <= right.length(); j++) {
                int replaceCost = diagonal + (left.charAt(i - 1) == right.charAt(j - 1) ? 0 : 1);
                diagonal = row[j];
                // Here, row[j] is still the cell above (a deletion), and row[j - 1] is the cell to the left (an
                // insertion).
                row[j] = Math.min(replaceCost, Math.min(row[j], row[j - 1]) + 1);
            }
        }
        return row[right.length()];
    }
}
