package io.evenkeel.server.run;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;

class ThisHostTest {

    @Test
    void thePackageNeedsOnlySudo() {
        assertThat(ThisHost.program("evenkeel", Path.of("/etc/evenkeel/evenkeel.yaml"), true))
                .isEqualTo("sudo evenkeel");
    }

    @Test
    void anotherFileAndLauncherAreNamed() {
        assertThat(ThisHost.program("/home/ann/evenkeel", Path.of("/home/ann/my files/../a b.yaml"), false))
                .isEqualTo("EVENKEEL_CONFIG='/home/ann/a b.yaml' /home/ann/evenkeel");
    }
}
