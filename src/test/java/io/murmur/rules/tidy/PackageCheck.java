package io.murmur.rules.tidy;

import com.sun.source.tree.AnnotationTree;
import io.murmur.rules.tree.SourceTree;
import io.murmur.rules.tree.SourceTrees;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/// Checks that each package has a documented `package-info` that is `@NullMarked`.
///
/// A test package needs no `package-info` if the package under test has one.
final class PackageCheck {

    private PackageCheck() {}

    /// Returns a finding for each package without a description.
    static List<Finding> withoutDescription(List<SourceTree> sources) {
        Set<Path> described = new TreeSet<>();
        sources.stream()
                .filter(PackageCheck::isDescription)
                .forEach(file -> described.add(file.path().getParent()));
        return sources.stream()
                .map(file -> file.path().getParent())
                .distinct()
                .filter(folder ->
                        !described.contains(folder) && testedBy(folder).noneMatch(described::contains))
                .map(folder -> new Finding(folder, 1, "package without a documented, @NullMarked package-info"))
                .toList();
    }

    private static Stream<Path> testedBy(Path folder) {
        return folder.startsWith(SourceTrees.TESTS)
                ? SourceTrees.PRODUCT.stream().map(root -> root.resolve(SourceTrees.TESTS.relativize(folder)))
                : Stream.of();
    }

    private static boolean isDescription(SourceTree file) {
        if (!file.isPackageInfo() || file.unit().getPackage() == null) {
            return false;
        }
        boolean isNullMarked = file.unit().getPackageAnnotations().stream()
                .map(AnnotationTree::getAnnotationType)
                .anyMatch(type -> type.toString().equals("NullMarked"));
        return isNullMarked && file.commentOf(file.unit().getPackage()) != null;
    }
}
