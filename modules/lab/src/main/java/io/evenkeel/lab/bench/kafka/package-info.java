/** Benchmarks of the pipeline with a real broker. */
@NullMarked
package io.evenkeel.lab.bench.kafka;

import org.jspecify.annotations.NullMarked;
