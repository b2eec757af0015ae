package io.evenkeel.elasticsearch.client;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ClusterResponseTest {

    /** Case 260. */
    @ParameterizedTest
    @CsvSource({"403, security_exception, true", "401, security_exception, false",
            "403, cluster_block_exception, false"})
    void onlyAMissingPrivilegeNamesPrepare(int status, String type, boolean namesPrepare) {
        var body = JsonNodeFactory.instance.objectNode();
        body.putObject("error").put("type", type);

        String message = String.valueOf(new ClusterResponse(status, body).failure().getMessage());

        assertThat(message.contains("evenkeel prepare")).as(message).isEqualTo(namesPrepare);
    }
}
