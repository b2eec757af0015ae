package io.evenkeel.core.facts;

import io.evenkeel.core.probe.ClusterView;
import java.util.Optional;

/**
 * Whether a cluster serves searches, right before traffic moves from it or to it.
 *
 * @param view result of a cluster probe; empty when the cluster could not be probed
 * @param trouble one line that says why it could not be probed; empty when it was
 */
public record SearchPreflight(Optional<ClusterView> view, String trouble) {}
