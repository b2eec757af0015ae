/**
 * Access to Elasticsearch and OpenSearch for the write queue, replication and {@code compare}. It does not use Kafka.
 */
@NullMarked
package io.evenkeel.elasticsearch;

import org.jspecify.annotations.NullMarked;
