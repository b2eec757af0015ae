package io.evenkeel.client;

import java.net.InetAddress;

/** One address of a cluster: a node, or a node of its load balancer. */
record Address(InetAddress ip, AddressHealth health, ConnectionQueue queue) {
    boolean isUp() {
        return health.state() == AddressHealth.State.UP;
    }

    boolean isDown() {
        return health.state() == AddressHealth.State.DOWN;
    }

    boolean isUpFor(RequestKind kind) {
        return health.stateFor(kind) == AddressHealth.State.UP;
    }

    boolean isDownFor(RequestKind kind) {
        return health.stateFor(kind) == AddressHealth.State.DOWN;
    }
}
