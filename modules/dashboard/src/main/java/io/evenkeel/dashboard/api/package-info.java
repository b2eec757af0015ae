/** The HTTP API, and the server of the page. It reaches Kafka through ports only. */
@NullMarked
package io.evenkeel.dashboard.api;

import org.jspecify.annotations.NullMarked;
