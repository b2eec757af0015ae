/** The clients for applications, with real Elasticsearch and Kafka. */
@NullMarked
package io.evenkeel.client;

import org.jspecify.annotations.NullMarked;
