package io.evenkeel.lab.bench.kafka;

import io.evenkeel.testkit.process.ChildProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;

/** The CPU time and the memory of a running process. */
final class ProcessUse {

    private ProcessUse() {}

    /** User and system time since its start, with a resolution of 10 ms. */
    static Duration cpu(ChildProcess process) {
        KafkaWorld.requireAlive(process);
        return cpu(process.pid());
    }

    static Duration cpu(long pid) {
        return ProcessHandle.of(pid)
                .flatMap(handle -> handle.info().totalCpuDuration())
                .orElseThrow(() -> new IllegalStateException("process " + pid + " has ended"));
    }

    /** Reads /proc, so it needs Linux. */
    static double residentMebibytes(ChildProcess process) throws IOException {
        return Files.readAllLines(Path.of("/proc", Long.toString(process.pid()), "status"))
                .stream()
                .filter(line -> line.startsWith("VmRSS:"))
                .findFirst()
                .map(line -> Double.parseDouble(line.replaceAll("\\D", "")) / 1024)
                .orElseThrow();
    }
}
