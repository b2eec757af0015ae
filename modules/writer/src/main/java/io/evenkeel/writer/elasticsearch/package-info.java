/** Requests to Elasticsearch and OpenSearch, and what their answers mean. */
@NullMarked
package io.evenkeel.writer.elasticsearch;

import org.jspecify.annotations.NullMarked;
