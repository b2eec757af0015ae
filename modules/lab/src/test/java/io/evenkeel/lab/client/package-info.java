/** The clients for applications, with real Elasticsearch and Kafka. */
@NullMarked
package io.evenkeel.lab.client;

import org.jspecify.annotations.NullMarked;
