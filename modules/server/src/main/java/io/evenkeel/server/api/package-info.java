/** The process that serves the dashboard and the HTTP API. */
@NullMarked
package io.evenkeel.server.api;

import org.jspecify.annotations.NullMarked;
