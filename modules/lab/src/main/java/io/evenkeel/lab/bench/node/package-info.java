/** Simulated nodes for the benchmarks: processes that respond like healthy ones. */
@NullMarked
package io.evenkeel.lab.bench.node;

import org.jspecify.annotations.NullMarked;
