package io.evenkeel.client;

import static io.evenkeel.client.FakeService.search;
import static org.assertj.core.api.Assertions.assertThat;

import co.elastic.clients.transport.http.TransportHttpClient.Node;
import java.nio.charset.StandardCharsets;
import org.apache.hc.core5.http.message.BasicHttpResponse;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class AnswerTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {"timed_out":false,"_shards":{"failed":0},"hits":{"hits":[{"error":1,"timed_out":true}]}} | true
            {"responses":[{"_shards":{"failed":0},"aggregations":{"failed":{"value":1}}},{}]}         | true
            {"hits":{}, "timed_out" : true}                                                           | false
            {"count":1,"_shards":{"total":2,"failed":1}}                                              | false
            {"responses":[{"_shards":{"failed":0}},{"error":{"type":"x"},"status":404}]}              | false
            {"responses":[{},{"_shards":{"failed":1}}]}                                               | false
            {"hits":{                                                                                 | false
            <html>                                                                                    | false
            """)
    void isCompleteWithoutATimeoutAFailedShardOrAFailedItem(String body, boolean isComplete) {
        var answer = new Answer(new Node("http://search.test"), new BasicHttpResponse(200),
                body.getBytes(StandardCharsets.UTF_8), Source.SERVICE);

        assertThat(answer.isComplete()).isEqualTo(isComplete);
    }
}
