/** The HTTP client of a cluster, and its responses. Start at {@link ClusterClient}. */
@NullMarked
package io.evenkeel.elasticsearch.client;

import org.jspecify.annotations.NullMarked;
