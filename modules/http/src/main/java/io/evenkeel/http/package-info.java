/** The HTTP server of all ports, with its limits. Start at {@link io.evenkeel.http.WebServer}. */
@NullMarked
package io.evenkeel.http;

import org.jspecify.annotations.NullMarked;
