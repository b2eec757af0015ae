package io.evenkeel.core.facts;

import io.evenkeel.core.probe.ProbeResult.Outcome;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * State of a node and its cluster right before the node is replaced.
 *
 * @param facts read for this check; a group that could not be read is missing from its ages
 * @param node result of a probe of the node; empty when it could not be probed
 * @param trouble one line that says why something could not be read; null when everything was
 */
public record NodePreflight(ClusterFacts facts, Optional<Outcome> node, @Nullable String trouble) {}
