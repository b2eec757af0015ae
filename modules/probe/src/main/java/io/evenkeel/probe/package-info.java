/**
 * The agent of one vantage: it probes nodes and clusters, discovers targets and serves the health endpoint. Start
 * reading at {@link io.evenkeel.probe.ProbeAgent}.
 */
@NullMarked
package io.evenkeel.probe;

import org.jspecify.annotations.NullMarked;
