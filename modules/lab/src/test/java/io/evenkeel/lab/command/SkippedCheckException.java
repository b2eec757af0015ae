package io.evenkeel.lab.command;

import java.util.List;
import org.opentest4j.TestAbortedException;

/**
 * Marks a test as skipped, because this host could not run all of its checks. Unlike a test that does not apply to an
 * engine, no other run makes up for it. So {@code .ci/tests_ran.py} looks for the name of this class in the reports.
 */
final class SkippedCheckException extends TestAbortedException {

    SkippedCheckException(List<String> checks) {
        super(String.join("; ", checks));
    }
}
