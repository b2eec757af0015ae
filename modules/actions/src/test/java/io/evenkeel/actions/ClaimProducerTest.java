package io.evenkeel.actions;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.events.Topics;
import org.junit.jupiter.api.Test;

final class ClaimProducerTest {

    /** Companies allow an installation all names with one prefix. */
    @Test
    void transactionalIdsBeginWithTheTopicPrefix() {
        assertThat(ClaimProducer.transactionalId(new Topics("acme.search."), "host/1/uuid"))
                .isEqualTo("acme.search.actions-host/1/uuid");
    }
}
