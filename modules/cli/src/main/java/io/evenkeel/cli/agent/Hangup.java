package io.evenkeel.cli.agent;

import java.lang.invoke.MethodHandleProxies;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;

/**
 * Handles SIGHUP. Only {@code sun.misc.Signal} can do that. Naming it in the source is a warning that can't be
 * suppressed, and warnings are errors here, so this uses reflection.
 */
final class Hangup {

    private Hangup() {}

    /**
     * Runs an action at each SIGHUP instead of ending the process.
     *
     * @throws ReflectiveOperationException if this platform has no such signal
     */
    static void handle(Runnable action) throws ReflectiveOperationException {
        var signal = Class.forName("sun.misc.Signal");
        var handler = Class.forName("sun.misc.SignalHandler");
        var run = MethodHandles.lookup().bind(action, "run", MethodType.methodType(void.class));
        var called = MethodHandleProxies.asInterfaceInstance(handler, MethodHandles.dropArguments(run, 0, signal));
        var _ = signal.getMethod("handle", signal, handler)
                .invoke(null, signal.getConstructor(String.class).newInstance("HUP"), called);
    }
}
