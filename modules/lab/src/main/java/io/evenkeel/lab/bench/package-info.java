/** The common parts of all benchmarks: options, goals and reports. */
@NullMarked
package io.evenkeel.lab.bench;

import org.jspecify.annotations.NullMarked;
