/** How all clients of a cluster authenticate, including the separate ones of probes and actions. */
@NullMarked
package io.evenkeel.elasticsearch.login;

import org.jspecify.annotations.NullMarked;
