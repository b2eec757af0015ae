/** Compares the documents of any two indices, while writes continue. It only reads, and needs no Kafka. */
@NullMarked
package io.evenkeel.elasticsearch.compare;

import org.jspecify.annotations.NullMarked;
