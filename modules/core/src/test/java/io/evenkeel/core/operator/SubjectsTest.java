package io.evenkeel.core.operator;

import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.cluster.ServiceId;
import io.evenkeel.core.cluster.Subject;
import java.util.List;
import org.junit.jupiter.api.Test;

class SubjectsTest {

    private static final Subjects SUBJECTS =
            new Subjects(List.of(new ClusterId("primary")), List.of(new ServiceId("search")), List::of);

    @Test
    void anInstanceWithoutItsClusterIsRefusedWithWhatIsAccepted() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> SUBJECTS.checkWithNodes(Subject.parse("i-0e6bb09e1e1d548bc")))
                .withMessage("there is no cluster or service 'i-0e6bb09e1e1d548bc' in the configuration."
                        + " There are: primary, search, *. For a node, write CLUSTER/NODE");
    }
}
