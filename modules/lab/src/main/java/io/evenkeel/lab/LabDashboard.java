package io.evenkeel.lab;

import io.evenkeel.testkit.process.FreePorts;
import java.util.UUID;

/** Where {@code evenkeel serve} listens in a lab, and a token that may do everything. */
record LabDashboard(int port, String token) {

    static LabDashboard choose() {
        return new LabDashboard(FreePorts.find(), UUID.randomUUID().toString());
    }

    String url() {
        return "http://127.0.0.1:" + port;
    }

    /** Signs in the person who opens it. */
    String signInUrl() {
        return url() + "/ui/#token=" + token;
    }
}
