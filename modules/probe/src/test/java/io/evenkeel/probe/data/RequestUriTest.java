package io.evenkeel.probe.data;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.core.decision.policy.DirectIndex;
import io.evenkeel.core.decision.policy.DirectIndices;
import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RequestUriTest {

    private static final DirectIndices INDICES =
            DirectIndices.of(DirectIndex.replicated("shop-*,-shop-tmp", Duration.ofMinutes(2)),
                    DirectIndex.replicated("evenkeel-drill", Duration.ofMinutes(2)));

    @ParameterizedTest
    @CsvSource(delimiter = ' ', textBlock = """
            /_bulk?refresh=true WRITE
            /shop-items/_bulk WRITE
            /shop-items/_doc WRITE
            /shop-items/_create/1 WRITE
            /shop-items/_update/a%2Fb?retry_on_conflict=3 WRITE
            /logs%2Cshop-items/_delete_by_query WRITE
            /_bulk/ WRITE
            /shop%2Ditems/_doc WRITE
            /sho*/_delete_by_query WRITE
            /_all/_update_by_query WRITE
            /%3Cshop-%7Bnow%2Fd%7D%3E/_doc WRITE
            /%3Clogs-%7Bnow%2Fd%7D%3E/_doc OTHER
            /logs*/_delete_by_query OTHER
            /shop-%zz/_doc OTHER
            /shop-items/_doc/1?routing=a DOCUMENT
            /shop-items/_search?q=/_bulk OTHER
            /shop-items/_mget OTHER
            /logs/_doc OTHER
            /shop-tmp/_bulk OTHER
            /evenkeel-drill/_doc OTHER
            /_bulk?timeout=10s&filter_path=evenkeel,error OTHER
            '' OTHER
            """)
    void onlyARequestOfAnApplicationToTheServiceCounts(String uri, RequestUri expected) {
        assertThat(RequestUri.classify(uri, INDICES)).isEqualTo(expected);
    }
}
