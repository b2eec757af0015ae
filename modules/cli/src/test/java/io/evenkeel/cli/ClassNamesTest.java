package io.evenkeel.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

class ClassNamesTest {

    /** A source file of a module that a release contains. */
    private static final Pattern PRODUCT =
            Pattern.compile("\\.\\./(?!lab|testkit)[a-z-]+/src/main/java/.*/[A-Z]\\w*\\.java");

    @Test
    void eachClassOfTheProductHasItsOwnName() throws IOException {
        try (var files = Files.walk(Path.of(".."))) {
            var names =
                    files.filter(file -> PRODUCT.matcher(file.toString()).matches()).map(Path::getFileName).toList();

            assertThat(names).isNotEmpty().doesNotHaveDuplicates();
        }
    }
}
