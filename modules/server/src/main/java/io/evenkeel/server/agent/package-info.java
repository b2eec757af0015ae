/** The process that probes the clusters. */
@NullMarked
package io.evenkeel.server.agent;

import org.jspecify.annotations.NullMarked;
