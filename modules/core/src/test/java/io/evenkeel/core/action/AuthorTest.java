package io.evenkeel.core.action;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class AuthorTest {

    @Test
    void onlyATypedNameHasARemark() {
        assertThat(Author.verified("ann@example.org")).hasToString("ann@example.org");
        assertThat(Author.typed("zoë")).hasToString("zoë (not verified)");
    }

    @ParameterizedTest
    @ValueSource(strings = {"ann\nbob", "ann\033[8m", "ann\u202e", "ann and bob", "ann: upgrade", "ann\" x=\"", "ann#"})
    void aTypedNameCannotImitateAVerifiedOne(String name) {
        assertThat(Author.typed(name).toString()).matches("ann_\\w* \\(not verified\\)");
    }

    @Test
    void aLongNameCannotPushTheRemarkOutOfSight() {
        assertThat(Author.typed("ann" + ".".repeat(1_000)).toString()).hasSizeLessThan(80).endsWith("(not verified)");
    }
}
