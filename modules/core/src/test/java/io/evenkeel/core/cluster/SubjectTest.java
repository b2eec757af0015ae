package io.evenkeel.core.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;

class SubjectTest {

    private static final ClusterId PRIMARY = new ClusterId("primary");

    @Test
    void eachTextHasOneSubjectAndIsWrittenAsItWasRead() {
        Map.of("*", Subject.everything(), "primary", Subject.of(PRIMARY), "primary/data-1",
                Subject.of(new NodeId(PRIMARY, "data-1")), "zone:eu-west-1a", new Subject.Zone("eu-west-1a"),
                "region:eu-west-1", new Subject.Region("eu-west-1"), "cluster=~prod-.*,node!=a/b",
                new Subject.Matching("cluster=~prod-.*,node!=a/b"))
                .forEach((text, subject) -> assertThat(Subject.parse(text)).isEqualTo(subject).hasToString(text));
    }

    @Test
    void theNameOfANodeMayBeAnyText() {
        assertThat(Subject.parse("primary/rack=1/data 1")).isEqualTo(new Subject.Node(PRIMARY, "rack=1/data 1"));
    }

    @Test
    void aMisspeltSubjectIsANameThatNothingHas() {
        assertThat(Subject.parse("/data-1")).isEqualTo(new Subject.Named("/data-1"));
        assertThat(Subject.parse("pri mary/data-1")).isEqualTo(new Subject.Named("pri mary/data-1"));
    }

    @Test
    void withoutItsNodeASubjectIsTheCluster() {
        assertThat(Subject.parse("primary/data-1").withoutNode()).isEqualTo(Subject.of(PRIMARY));
        assertThat(Subject.everything().withoutNode()).isEqualTo(Subject.everything());
    }

    @Test
    void onlyWhereAnActionMayFollowIsItToldFromANode() {
        assertThat(Subject.parse("primary/replace")).isEqualTo(new Subject.Node(PRIMARY, "replace"));
        assertThat(Subject.parseWithAction("*/replace"))
                .isEqualTo(new Subject.ForAction(Subject.everything(), "replace"))
                .hasToString("*/replace");
        assertThat(Subject.parseWithAction("primary")).isEqualTo(Subject.of(PRIMARY));
    }
}
