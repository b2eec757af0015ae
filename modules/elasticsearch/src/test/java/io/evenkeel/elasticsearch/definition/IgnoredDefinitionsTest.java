package io.evenkeel.elasticsearch.definition;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.evenkeel.core.facts.DefinitionDifference;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class IgnoredDefinitionsTest {

    @ParameterizedTest
    @CsvSource(textBlock = """
            aliases.live,                   shop: aliases.live,                               true,  true
            aliases.li*,                    shop: aliases.live,                               true,  true
            aliases.live,                   shop: aliases.live.filter,                        false, true
            aliases.live,                   shop: aliases.live.v2,                            true,  false
            sh*:aliases.live,               shop: aliases.live,                               true,  true
            shop: aliases.live,             shop: aliases.live,                               true,  true
            logs:aliases.live,              shop: aliases.live,                               true,  false
            mappings.properties.price,      shop: mappings.properties.price.type,             true,  true
            mappings.properties.price.type, shop: mappings.properties.price.type,             true,  true
            mappings.properties.user,       shop: mappings.properties.user.properties.a.type, true,  true
            mappings.properties.price,      shop: mappings.properties.prices.type,            true,  false
            *,                              shop: aliases.live,                               true,  false
            *price*,                        shop: mappings.properties.price.type,             true,  false
            """)
    void anEntryHidesOnlyTheAliasOrFieldThatItNames(String entry, String path, boolean breaks, boolean isIgnored) {
        var settings = new PerClusterSettings(List.of(), List.of(PerClusterSettings.checkIgnored(entry)));

        assertThat(settings.ignores(new DefinitionDifference("shop*", path, "a", "b", breaks))).isEqualTo(isIgnored);
    }

    @ParameterizedTest
    @ValueSource(strings = {"live", "aliases.", "alias.live", "shop:settings.codec", ":aliases.live"})
    void anEntryThatCouldNeverMatchIsRejected(String entry) {
        assertThatIllegalArgumentException().isThrownBy(() -> PerClusterSettings.checkIgnored(entry));
    }
}
