package io.evenkeel.probe.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.core.probe.FailureReason;
import io.evenkeel.core.probe.Proof;
import java.net.ConnectException;
import java.net.NoRouteToHostException;
import org.junit.jupiter.api.Test;

/** What cannot be caused over the loopback interface. */
class FailuresTest {

    @Test
    void aMachineThatIsGoneFromTheSubnetOfTheAgentIsDead() {
        var reason = Failures.classify(new NoRouteToHostException("No route to host"), false);
        assertThat(reason).isEqualTo(FailureReason.CONNECT_TIMEOUT);
        assertThat(Proof.of(reason).isDeath()).isTrue();
    }

    @Test
    void anAgentWithoutANetworkDoesNotBlameTheTarget() {
        var reason = Failures.classify(new ConnectException("Network is unreachable"), false);
        assertThat(Proof.of(reason).isInconclusive()).isTrue();
    }
}
