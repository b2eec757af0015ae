/** Probes clusters: whether searches work, status, master and members. */
@NullMarked
package io.evenkeel.probe.cluster;

import org.jspecify.annotations.NullMarked;
