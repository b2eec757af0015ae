package io.evenkeel.core.decision.policy;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class IndexPatternTest {

    @Test
    void anExclusionAppliesToThePatternsBeforeIt() {
        assertThat(IndexPattern.toExpressions(List.of("a*", "b*", "-*-tmp", "a-tmp", "-x")))
                .containsExactly("a*,-*-tmp,-x", "b*,-*-tmp,-x", "a-tmp,-x");
    }

    @ParameterizedTest
    @CsvSource({"shop-1, other, true", "old, shop-live, true", "shop-tmp-1, other, false",
            "shop-tmp-1, shop-live, false", "shop-1, shop-tmp-alias, true", "blog, other, false"})
    void anIndexIsIncludedByAnyOfItsNamesButExcludedOnlyByItsOwn(String index, String alias, boolean isSelected) {
        assertThat(IndexPattern.parse("shop-*,-shop-tmp-*").selects(index, List.of(alias))).isEqualTo(isSelected);
    }

    @ParameterizedTest
    @CsvSource({"shop-*, shop-*, true", "shop-*, shop-a-*, true", "*, *-logs, true", "shop-*, *, false",
            "shop-*, shop*, false", "shop-*, *-shop-*, false", "shop, shop*, false", "a.b, axb, false"})
    void aPatternMatchesAnotherOneOnlyIfItMatchesAllItsNames(String pattern, String other, boolean contains) {
        assertThat(IndexPattern.matches(pattern, other)).isEqualTo(contains);
    }

    @Test
    void everyShortPatternMatchesTheSameNamesAsItsRegularExpression() {
        var texts = new ArrayList<>(List.of(""));
        for (int i = 0; texts.get(i).length() < 5; i++) {
            String text = texts.get(i);
            texts.addAll(List.of(text + "a", text + ".", text + "*"));
        }
        for (String pattern : texts) {
            var expected = Pattern.compile(pattern.replace(".", "\\.").replace("*", ".*")).asMatchPredicate();
            assertThat(texts.stream().filter(name -> IndexPattern.matches(pattern, name)).toList()).as(pattern)
                    .isEqualTo(texts.stream().filter(expected).toList());
        }
    }
}
